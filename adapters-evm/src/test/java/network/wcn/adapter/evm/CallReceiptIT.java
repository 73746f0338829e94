package network.wcn.adapter.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import network.wcn.domain.identity.OperatorId;
import network.wcn.harness.Extended;
import network.wcn.port.cluster.CallReceipt;
import org.junit.jupiter.api.Test;

/** Checks that a call to the smart contract returns its transaction and the gas that it used. */
@Extended
class CallReceiptIT extends EvmFaultFixture {
  @Test
  void aReceiptNamesTheTransactionAndItsGas() {
    TestChain chain = testChain();
    OperatorId contract = deploy(chain.process());

    CallReceipt receipt = owner(contract, chain.process().httpUrl()).submit(update(1));

    JsonNode found = chain.rpc("eth_getTransactionReceipt", receipt.transaction());
    assertEquals(contract.toString(), found.path("to").asText());
    assertEquals(TestChain.small(found.path("gasUsed")), receipt.gasUsed());
  }
}
