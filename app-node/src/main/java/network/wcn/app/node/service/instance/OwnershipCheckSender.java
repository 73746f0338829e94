package network.wcn.app.node.service.instance;

import java.time.Duration;
import java.util.Optional;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.instance.DirectoryOwner;
import network.wcn.domain.instance.NetworkId;
import network.wcn.domain.instance.OwnershipAnswer;
import network.wcn.domain.instance.OwnershipCheck;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.storage.InstanceCodec;

/**
 * Sends ownership checks to the operator's database, for a node and for its commands. A check
 * verifies that the database belongs to this operator and network.
 */
public final class OwnershipCheckSender {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final RpcLink database;
  private final NetworkId network;
  private final Ticker ticker;

  public OwnershipCheckSender(RpcLink database, NodeSettings settings, Ticker ticker) {
    this.database = database;
    this.network = NetworkId.of(settings.chain().contract(), settings.encryptionKey());
    this.ticker = ticker;
  }

  NetworkId network() {
    return network;
  }

  boolean isConnected() {
    return database.isOpen();
  }

  /**
   * Sends a check and blocks for the reply. Returns empty if the database does not support
   * ownership checks, because it runs the reference.
   *
   * @throws LinkException if the call fails
   */
  Optional<OwnershipAnswer> send(OwnershipCheck check) {
    Bytes request = InstanceCodec.encodeOwnershipCheck(check);
    try {
      return Optional.of(
          InstanceCodec.decodeAnswer(
              database.callAndWait(StorageMethod.CLAIM, request, Deadline.after(ticker, TIMEOUT))));
    } catch (LinkException fault) {
      if (isUnknownMethod(fault)) {
        return Optional.empty();
      }
      throw fault;
    } catch (MalformedMessageException e) {
      throw new LinkException(LinkException.Kind.CODEC, "its answer cannot be read", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LinkException(LinkException.Kind.CLOSED, "interrupted", e);
    }
  }

  /**
   * Returns whether the peer finished or reset the call without a reply, as it does for an unknown
   * method.
   */
  public static boolean isUnknownMethod(LinkException fault) {
    return fault.kind() == LinkException.Kind.STREAM_FINISHED
        || fault.kind() == LinkException.Kind.IO;
  }

  /**
   * Returns why a node of {@code operator} must not use the database, or empty if the node may use
   * it. Blocks, and changes nothing.
   *
   * @throws LinkException if the call fails
   */
  public Optional<String> problem(Optional<OperatorId> operator) {
    return send(OwnershipCheck.readOnly(network, operator))
        .flatMap(answer -> problem(answer, operator));
  }

  Optional<String> problem(OwnershipAnswer answer, Optional<OperatorId> operator) {
    return switch (answer.verdict()) {
      case ACCEPTED -> Optional.empty();
      case DUPLICATE -> Optional.of("another database of this operator is in use");
      case WRONG_OWNER ->
          Optional.of(
              "the database's directory belongs to %s, but this node belongs to %snetwork %s"
                  .formatted(
                      answer.owner().map(DirectoryOwner::toString).orElse("somebody else"),
                      operator.map(id -> "operator " + id + " of ").orElse(""),
                      network));
    };
  }

  /**
   * Returns the operator that owns the database's directory, if the directory belongs to this
   * network. Blocks.
   *
   * @throws LinkException if the call fails
   */
  public Optional<OperatorId> operator() {
    return send(OwnershipCheck.readOnly(network, Optional.empty())).flatMap(this::operator);
  }

  Optional<OperatorId> operator(OwnershipAnswer answer) {
    return answer
        .owner()
        .filter(owner -> owner.network().equals(network))
        .map(DirectoryOwner::operator);
  }
}
