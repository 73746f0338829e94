package network.wcn.port.cluster;

import java.math.BigInteger;
import java.util.Optional;

/**
 * The price of deploying a smart contract, shown to the future owner before anything is sent.
 *
 * @param dataFeeWei what a chain like OP Mainnet charges, besides gas, for storing its data on
 *     Ethereum; empty if the chain does not report it
 */
public record DeploymentCost(
    BigInteger codeGas,
    BigInteger contractGas,
    BigInteger weiPerGas,
    Optional<BigInteger> dataFeeWei,
    BigInteger balanceWei) {
  /** Returns the price of all transactions, with the fee for their data where it is known. */
  public BigInteger wei() {
    return codeGas.add(contractGas).multiply(weiPerGas).add(dataFeeWei.orElse(BigInteger.ZERO));
  }

  public boolean isAffordable() {
    return balanceWei.compareTo(wei()) >= 0;
  }
}
