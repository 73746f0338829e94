package network.wcn.client.internal;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import network.wcn.client.AttemptObserver;
import network.wcn.domain.client.RetryPolicy;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.rpc.LinkSettings;

/**
 * All settings of a client, as collected by {@code WcnClientBuilder}.
 *
 * @param identity the client's peer ID, if it was given a secret key
 * @param trusted the operators whose nodes may supply the cluster view; empty for all
 * @param ignored the operators whose nodes are sent no operations
 * @param preferred the operators whose nodes are used as long as they work; empty for no preference
 * @param maxConcurrentOperations the limit on operations in flight; further ones fail immediately
 * @param makesDirectCalls whether the client calls replicas itself where it can
 * @param sharesSignatures whether concurrent writes of a verified namespace share a signature
 */
public record ClientSettings(
    Optional<PeerId> identity,
    RetryPolicy retryPolicy,
    Duration connectTimeout,
    LinkSettings linkSettings,
    Set<OperatorId> trusted,
    Set<OperatorId> ignored,
    Set<OperatorId> preferred,
    Encryption encryption,
    Optional<AttemptObserver> observer,
    int maxConcurrentOperations,
    boolean makesDirectCalls,
    boolean sharesSignatures) {
  public ClientSettings {
    trusted = Set.copyOf(trusted);
    ignored = Set.copyOf(ignored);
    preferred = Set.copyOf(preferred);
  }

  /**
   * Returns the settings for a registered key space, which has other operators and is reached
   * through its coordinators.
   */
  public ClientSettings forKeySpace() {
    return new ClientSettings(
        identity,
        retryPolicy,
        connectTimeout,
        linkSettings,
        Set.of(),
        ignored,
        Set.of(),
        encryption,
        observer,
        maxConcurrentOperations,
        /* makesDirectCalls= */ false,
        sharesSignatures);
  }
}
