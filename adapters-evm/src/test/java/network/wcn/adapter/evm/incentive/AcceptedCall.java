package network.wcn.adapter.evm.incentive;

import com.esaulpaugh.headlong.abi.Tuple;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;

/** A transaction that a contract has accepted. */
record AcceptedCall(OperatorId sender, ContractFunction function, Bytes data) {
  boolean is(String name) {
    return function.name().equals(name);
  }

  Tuple arguments() {
    return function.abi().decodeCall(data.toArray());
  }
}
