package network.wcn.port.cluster;

import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Consumer;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.domain.membership.ContractView;

/**
 * Reads and changes the smart contract that holds the members and the keyspace of a network.
 *
 * <p>Trust the view, not the events: an adapter may lose or repeat them. A listener compares {@link
 * ContractView#version()} and reads the view again after a gap. Methods block, for use by virtual
 * threads, and throw {@link ChainException} when the chain cannot be reached or returns an invalid
 * response.
 */
public interface ClusterContract extends AutoCloseable {
  /** Reads the whole view as of the newest block. */
  ContractView view();

  /**
   * Reads a recent view that a reorganisation of the chain will not undo. Nodes wait for it before
   * they delete shards. The default is right for a chain whose newest block is final.
   *
   * @throws ChainException if no such view can be read now
   */
  default ContractView safeView() {
    return view();
  }

  /**
   * Reads a view that shows all earlier calls of {@link #signer()}, for deciding that no call is
   * needed. The default is right for a chain without pending calls and lagging providers.
   *
   * @throws ChainException if such a call stays pending, or the provider is not in sync
   */
  default ContractView settledView() {
    return view();
  }

  /**
   * Returns whether views come from one provider that nothing checks. A node then deletes shards
   * only if other operators have the same view. The default is right if a quorum vouches for each
   * view.
   */
  default boolean trustsOneProvider() {
    return false;
  }

  /**
   * Reads only the version of the view: cheap, for polling.
   *
   * @throws ChainException if the read fails, or the provider is no longer in sync with the chain
   */
  BigInteger version();

  /**
   * Subscribes to changes, in the order of their versions as far as the chain reports it.
   *
   * <p>The listener receives the changes made after this method returns. Changes made during an
   * outage are delivered when it ends; if there were too many, at least the newest is. Read the
   * view after subscribing.
   *
   * @return a handle that closes the subscription
   */
  Subscription subscribe(EventListener listener);

  /** Returns the account that signs calls, if this adapter has a key. */
  Optional<OperatorId> signer();

  /**
   * Makes a call as {@link #signer()} and waits until it is part of the chain. Thread-safe.
   *
   * @return the transaction's receipt
   * @throws ContractRefusedException if a rule of the contract forbids it; nothing changed
   * @throws CallNotSentException if the chain or the signer failed before anything was sent
   * @throws ChainException if the chain does not answer: the call may or may not have been made
   * @throws IllegalStateException if there is no signer
   */
  CallReceipt submit(ContractCall call);

  /**
   * Makes a call that was derived from a view, unless {@code precondition} throws. An adapter with
   * nonces runs it for each nonce that it tries, with a view that has the account's earlier calls.
   * Otherwise like {@link #submit(ContractCall)}.
   */
  default CallReceipt submit(ContractCall call, Consumer<ContractView> precondition) {
    try {
      precondition.accept(view());
    } catch (ChainException fault) {
      throw CallNotSentException.before(fault);
    }
    return submit(call);
  }

  /**
   * Ends subscriptions and connections; other methods throw {@link ChainException} from then on. A
   * second call does nothing.
   */
  @Override
  void close();

  /**
   * Receives changes, one at a time; must not block for long. Its exceptions are logged, and do not
   * stop later changes.
   */
  @FunctionalInterface
  interface EventListener {
    void onEvent(ContractEvent event);

    /**
     * The chain was reorganised, which may undo reported changes. Read the view again and use it,
     * even if its version is not greater. Does nothing by default.
     */
    default void onReorganisation() {}

    /** Called when events may have been missed. Read the version again. */
    default void onMissedEvents() {}
  }

  /** A running subscription. */
  interface Subscription extends AutoCloseable {
    @Override
    void close();
  }
}
