package network.wcn.port.incentive;

import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.port.cluster.CallNotSentException;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ChainException;

/**
 * A connection to the contracts of the incentive layer, or to those of staking alone.
 *
 * <p>Methods here and in the readers block, return the state of the newest block, and throw {@link
 * ChainException} when the chain cannot be reached or returns an invalid response.
 */
public interface IncentiveContracts extends AutoCloseable {
  /** A call, encoded for submission by a wallet or a timelock. */
  record EncodedCall(OperatorId to, Bytes data) {}

  long chainId();

  /** Returns the time of the newest block. */
  long now();

  /** Returns the contracts' addresses, which always include the staking contracts. */
  Map<IncentiveContract, OperatorId> addresses();

  StakingReader staking();

  /** Returns the reader of performance rewards, or empty if the network has only staking. */
  Optional<PerformanceReader> performance();

  /**
   * Returns the reader of an open network, or empty if the network is not open. An empty result is
   * not cached.
   */
  default Optional<OpenNetworkReader> open() {
    return Optional.empty();
  }

  EncodedCall encode(IncentiveCall call);

  /** Returns why the contract would refuse this call of {@code sender}; nothing is sent. */
  Optional<IncentiveRefusal> refusal(OperatorId sender, IncentiveCall call);

  /**
   * Makes a call and waits until it is part of the chain.
   *
   * @throws IncentiveRefusedException if a rule forbids it; nothing changed
   * @throws CallNotSentException if the chain or the signer failed before anything was sent
   * @throws ChainException if the chain does not answer: the call may or may not have been made
   * @throws IllegalStateException if the connection has no key
   */
  CallReceipt submit(IncentiveCall call);

  @Override
  void close();
}
