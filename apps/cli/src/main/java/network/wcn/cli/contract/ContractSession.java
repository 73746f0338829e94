package network.wcn.cli.contract;

import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.math.BigInteger;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Printable;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.Layout;
import network.wcn.domain.keyspace.UniformLayout;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.CorruptedOperator;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.key.ClusterKeyCheck;
import network.wcn.domain.membership.key.ClusterKeyCheck.Verdict;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.onchain.OnChainData;
import network.wcn.wire.onchain.OperatorDataCodec;
import network.wcn.wire.onchain.SettingsCodec;

/**
 * One command's connection to the cluster contract. Reads the view once, looks up operators and
 * settings in it, and checks the cluster key before it decrypts or encrypts node addresses.
 */
public final class ContractSession {
  private static final int MAX_READS_AFTER_CHANGE = 100;

  private final ClusterContract contract;
  private final Optional<ClusterKey> clusterKey;
  private final ContractOptions options;
  private Optional<ContractView> cachedView = Optional.empty();
  private Optional<Verdict> keyVerdict = Optional.empty();

  ContractSession(
      ClusterContract contract, Optional<ClusterKey> clusterKey, ContractOptions options) {
    this.contract = contract;
    this.clusterKey = clusterKey;
    this.options = options;
  }

  ClusterContract contract() {
    return contract;
  }

  /** Returns the view, which is read on first use and then cached. */
  public ContractView view() {
    if (cachedView.isEmpty()) {
      cachedView = Optional.of(contract.view());
    }
    return cachedView.get();
  }

  /** Returns a session on the same connection that reads the contract anew. */
  public ContractSession refreshed() {
    return new ContractSession(contract, clusterKey, options);
  }

  /**
   * Polls until the contract has a newer view than this session, and returns a session with that
   * view. After about 20 seconds, returns the last session that was read.
   */
  public ContractSession awaitNewerView() {
    BigInteger before = view().version();
    // A provider may lag behind the receipt.
    RetryConfig untilNewer =
        RetryConfig.<ContractSession>custom()
            .maxAttempts(MAX_READS_AFTER_CHANGE)
            .waitDuration(Duration.ofMillis(200))
            .retryOnResult(next -> next.view().version().compareTo(before) <= 0)
            .retryOnException(_ -> false)
            .build();
    return Retry.of("view", untilNewer).executeSupplier(this::refreshed);
  }

  /** Returns the account that signs. */
  public OperatorId account() {
    return contract.signer().orElseThrow(options::noAccount);
  }

  /** Returns the operator whose account signs. */
  public ClusterOperator self() {
    OptionalInt slot = view().slotOf(account());
    if (slot.isEmpty()) {
      throw new CommandException(
          account()
              + " is not an operator of this network; check the key and the contract address."
              + " The owner adds operators with wcn admin operator add");
    }
    return operatorAt(slot.getAsInt()).orElseThrow();
  }

  public NodeOperator readableSelf() {
    return requireReadable(self());
  }

  /**
   * Returns {@code operator} if its entry is readable, else fails with advice on how to repair it.
   */
  public static NodeOperator requireReadable(ClusterOperator operator) {
    return switch (operator) {
      case NodeOperator readable -> readable;
      case CorruptedOperator corrupted ->
          throw new CommandException(
              ("the data of operator %s on chain cannot be read (%s); overwrite it with wcn"
                      + " operator node set, or, as the owner, with wcn admin operator set")
                  .formatted(corrupted.id(), corrupted.reason()));
    };
  }

  public int slot(OperatorRef operator) {
    OptionalInt slot = operator.slotIn(view());
    if (slot.isEmpty()) {
      throw new CommandException(
          operator + " does not exist; wcn admin view lists the operators with their slots");
    }
    return slot.getAsInt();
  }

  public Optional<ClusterOperator> operatorAt(int slot) {
    return slot >= view().operatorSlots().size()
        ? Optional.empty()
        : view().operatorSlots().get(slot).map(new OnChainData(clusterKey())::operator);
  }

  /** Returns the slot, name and account of an operator as text. */
  public String label(int slot) {
    String description =
        operatorAt(slot)
            .map(operator -> Printable.line(name(operator)) + " " + operator.id())
            .orElse("None");
    return "operator[" + slot + "]: " + description;
  }

  /** Returns the slot, account and name of an operator as JSON. */
  public JsonObject operatorJson(int slot) {
    Optional<ClusterOperator> operator = operatorAt(slot);
    return new JsonObject()
        .put("slot", slot)
        .put("id", operator.map(ClusterOperator::id))
        .put("name", operator.map(ContractSession::name));
  }

  private static String name(ClusterOperator operator) {
    return operator instanceof NodeOperator readable ? readable.name() : "(corrupted)";
  }

  /** Fails if {@code changed} adds a node that another operator already lists. */
  private void requireNoForeignNodes(NodeOperator changed) {
    Set<PeerId> added = new HashSet<>(peersOf(changed));
    operatorAt(view().slotOf(changed.id()).orElse(Integer.MAX_VALUE))
        .ifPresent(old -> added.removeAll(peersOf(old)));
    for (int slot = 0; slot < view().operatorSlots().size(); slot++) {
      for (PeerId peer : operatorAt(slot).map(ContractSession::peersOf).orElse(List.of())) {
        if (added.contains(peer)) {
          throw new CommandException(
              ("%s is a node of %s, and a node can belong to one operator only. Give your node"
                      + " a key of its own: wcn key generate")
                  .formatted(peer, label(slot)));
        }
      }
    }
  }

  private static List<PeerId> peersOf(ClusterOperator operator) {
    return operator.nodes().stream().map(NodeEndpoint::peerId).toList();
  }

  /** Encodes {@code operator} for the contract. Fails if it adds a node of another operator. */
  public OperatorEntry encodeEntry(NodeOperator operator) {
    options.requireEnoughNodes(operator);
    requireNoForeignNodes(operator);
    OperatorDataCodec codec = new OperatorDataCodec(clusterKey());
    if (!isKeyConfirmed()) {
      // Omit the key check value: it would confirm the key to later readers even if the
      // key is wrong.
      return options.output().checked(() -> entry(operator, codec.encode(operator)));
    }
    int maxSizeBytes = view().settings().maxOperatorDataBytes();
    return options
        .output()
        .checked(() -> entry(operator, codec.encodeWithKeyCheck(operator, maxSizeBytes)));
  }

  private OperatorEntry entry(NodeOperator operator, Bytes data) {
    return OperatorDataCodec.keepingDataMark(view(), new OperatorEntry(operator.id(), data));
  }

  /**
   * Returns the call that replaces an operator's entry with {@code changed}.
   *
   * <p>If the only difference is a missing key check value, the call repeats the stored entry, so
   * that no transaction is sent.
   */
  public ContractCall updateCall(NodeOperator changed) {
    OperatorEntry newEntry = encodeEntry(changed);
    OperatorEntry withoutKeyCheck =
        entry(changed, new OperatorDataCodec(clusterKey()).encode(changed));
    boolean isStored = view().operatorSlots().contains(Optional.of(withoutKeyCheck));
    return new ContractCall.UpdateNodeOperatorData(
        changed.id(), (isStored ? withoutKeyCheck : newEntry).data());
  }

  public NetworkSettings settings() {
    try {
      return SettingsCodec.decode(view().settings());
    } catch (MalformedMessageException e) {
      throw new CommandException(
          "the network's settings on chain cannot be read ("
              + e.getMessage()
              + "); the owner can overwrite them with wcn admin settings set",
          e);
    }
  }

  /**
   * Returns the layout of a keyspace that is in use, or fails with advice on how to repair the
   * settings.
   */
  public Layout layout(KeyspaceSpec keyspace) {
    if (keyspace.replicationStrategy() == KeyspaceSpec.UNIFORM) {
      return options.output().checked(() -> new UniformLayout(keyspace.operators().slots()));
    }
    try {
      return settings().layoutOf(keyspace);
    } catch (IllegalArgumentException e) {
      throw new CommandException(e.getMessage() + "; run wcn admin settings restore-placement", e);
    }
  }

  /** Fails unless the cluster key is known to be right. */
  public void requireConfirmedKey() {
    if (!isKeyConfirmed()) {
      throw new CommandException(
          "nothing was done, as the cluster key may be wrong. If wcn admin view shows the"
              + " right addresses, pass --skip-key-check");
    }
  }

  /**
   * Returns whether the listed nodes may be contacted, and warns if not. With a wrong cluster key
   * their addresses would be wrong, so call this before dialling any.
   */
  public boolean mayAskNodes() {
    if (!isKeyConfirmed()) {
      options
          .output()
          .warn(
              "no node was checked, as the cluster key may be wrong. If wcn admin view shows"
                  + " the right addresses, pass --skip-key-check");
    }
    return isKeyConfirmed();
  }

  private boolean isKeyConfirmed() {
    ClusterKey _ = clusterKey(); // Fails if the key is wrong or disputed.
    return keyVerdict() == Verdict.RIGHT;
  }

  /**
   * Returns the cluster key, or fails if it is wrong or disputed. Unlike a server, a command stops
   * on a disputed key, because its user can override the check with {@code --skip-key-check}.
   */
  public ClusterKey clusterKey() {
    if (keyVerdict() == Verdict.WRONG || keyVerdict() == Verdict.DISPUTED) {
      throw new CommandException(
          "the cluster key (--encryption-key) is not the one that encrypts this network's"
              + " addresses; ask the network's owner for it");
    }
    return clusterKey.orElseThrow();
  }

  private Verdict keyVerdict() {
    if (keyVerdict.isEmpty()) {
      OnChainData data = new OnChainData(clusterKey.orElseThrow(options::noClusterKey));
      Verdict verdict =
          options.skipsKeyCheck()
              ? Verdict.RIGHT
              : ClusterKeyCheck.verdictOn(view(), data, Set.of());
      if (verdict != Verdict.RIGHT) {
        verdict = ClusterKeyCheck.verdictOn(view(), data, options.knownAddresses());
      }
      if (verdict == Verdict.UNKNOWN || verdict == Verdict.DOUBTFUL) {
        options
            .output()
            .warn(
                "the cluster key (--encryption-key) cannot be verified against the contract; if"
                    + " it is wrong, all node addresses are wrong too");
      }
      keyVerdict = Optional.of(verdict);
    }
    return keyVerdict.get();
  }
}
