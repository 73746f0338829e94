package network.wcn.adapter.evm.incentive;

import static network.wcn.adapter.evm.incentive.IncentiveChain.ADMIN;
import static network.wcn.adapter.evm.incentive.IncentiveChain.ORACLE;
import static network.wcn.adapter.evm.incentive.IncentiveChain.account;
import static org.assertj.core.api.Assertions.assertThat;

import com.esaulpaugh.headlong.abi.Tuple;
import java.math.BigInteger;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongToIntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import network.wcn.adapter.evm.EvmClusterContract;
import network.wcn.adapter.evm.abi.ContractArtifact;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AdmissionRules;
import network.wcn.domain.incentive.AuditedReport;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochReport;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.domain.incentive.NetworkKey;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.PenaltyRules;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.domain.incentive.RegistryMessage;
import network.wcn.domain.incentive.Scores;
import network.wcn.domain.incentive.Tokens;
import network.wcn.domain.incentive.VotingRules;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.SlotMask;
import network.wcn.domain.open.Holders;
import network.wcn.domain.open.Roster;
import network.wcn.domain.open.Standing;
import network.wcn.domain.open.Step;
import network.wcn.port.incentive.OpenNetworkReader;
import network.wcn.wire.identity.SecretKey;

/** An open network on a local chain. Each party has an owner and an operator. */
final class OpenChain implements AutoCloseable {
  /** What one transaction may use (EIP-7825). */
  static final long MAX_STEP_GAS = 1 << 24;

  static final int FOUNDERS = 5;
  static final OperatorId GUARDIAN = account(0xa1);
  static final AdmissionRules RULES = AdmissionRules.DEFAULTS;

  /** Locked for good, these have more than the minimum weight. */
  static final BigInteger STAKE = Tokens.wei(250_000);

  private static final Map<Integer, ChainSigner> SIGNERS = new HashMap<>();

  final IncentiveChain chain;
  final OpenNetworkReader network;
  final OperatorId timelock;
  final OperatorId cluster;

  /** Contracts to which proxies can be upgraded. */
  final OperatorId clusterCode;

  final OperatorId delegationCode;
  private final Map<NetworkKey, SecretKey> keys = new HashMap<>();

  OpenChain() {
    this(FOUNDERS);
  }

  OpenChain(int founders) {
    this(founders, ContractArtifact::creationCode);
  }

  /** Deploys the creation code that {@code code} returns for a contract's name. */
  OpenChain(int founders, Function<String, Bytes> code) {
    chain =
        new IncentiveChain(
            connection -> IncentiveChain.deployment(connection, code).deployTestStaking(), code);
    clusterCode = create(ContractArtifact.creationCode("Cluster"));
    delegationCode = create(ContractArtifact.creationCode("Delegation"));
    cluster = deployCluster(founders);
    for (int party = 0; party < founders; party++) {
      chain.send(ADMIN, chain.registration(operator(party), owner(party), newKey()));
      stake(party);
    }
    chain.fund(Tokens.wei(10_000_000));
    chain.send(ADMIN, new IncentiveCall.SchedulePenaltyRules(new PenaltyRules(1, 5_000, 1)));
    OperatorId admission =
        IncentiveChain.deployment(chain.connection, code)
            .deployOpen(chain.contracts, cluster, GUARDIAN, RULES, VotingRules.DEFAULTS);
    chain.send(ADMIN, new OpenCall.SetAdmission(admission));
    network = chain.contracts.open().orElseThrow();
    timelock = chain.address(IncentiveContract.TIMELOCK);
    new Handover(chain.connection, chain.contracts, ADMIN)
        .remainingCalls(GUARDIAN)
        .forEach(call -> chain.send(ADMIN, call));
    chain.moveTo(IncentiveChain.FIRST.start());
    chain.keep();
  }

  private OperatorId deployCluster(int count) {
    Tuple[] founders =
        IntStream.range(0, count)
            .mapToObj(party -> Abi.tuple(operator(party), Bytes.utf8("founder")))
            .toArray(Tuple[]::new);
    Bytes initialize =
        Abi.call(
            "initialize((uint16,uint8,bytes),(address,bytes)[])",
            Abi.tuple(4_096, FOUNDERS, Bytes.empty()),
            founders);
    return create(ContractArtifact.proxy(clusterCode, initialize));
  }

  private OperatorId create(Bytes code) {
    return chain.connection.create(code).createdContract().orElseThrow();
  }

  static OperatorId owner(int party) {
    return ownerKey(party).account();
  }

  static ChainSigner ownerKey(int party) {
    return signer(0x1000 + party);
  }

  static OperatorId operator(int party) {
    return signer(party).account();
  }

  private static synchronized ChainSigner signer(int party) {
    return SIGNERS.computeIfAbsent(
        party, _ -> ChainSigner.of(String.format(Locale.ROOT, "%064x", 0x1000 + party)));
  }

  void stake(int party) {
    stake(party, STAKE);
  }

  void stake(int party, BigInteger tokens) {
    chain.give(owner(party), tokens);
    chain.send(owner(party), new IncentiveCall.CreatePermanentLock(tokens, 104));
  }

  /** Returns the application of a party, with a new network key. */
  OpenCall.Apply application(int party) {
    return application(party, party);
  }

  /** Returns one to which the operator of {@code consenting} has agreed. */
  OpenCall.Apply application(int party, int consenting, Bytes data) {
    return application(owner(party), party, consenting, data);
  }

  /** Returns the application of one party's owner for another party's operator. */
  OpenCall.Apply application(int staker, int party) {
    return application(owner(staker), party, party, Bytes.utf8("nodes of " + party));
  }

  private OpenCall.Apply application(OperatorId owner, int party, int consenting, Bytes data) {
    IncentiveCall.Register proof = chain.registration(operator(party), owner, newKey());
    Bytes consent = network.consent(owner, proof.key(), data, proof.deadline());
    return new OpenCall.Apply(
        new OperatorEntry(operator(party), data),
        proof.key(),
        proof.signature(),
        signer(consenting).signDigest(consent),
        proof.deadline());
  }

  /** Returns the transfer of a registered operator to a party's owner. */
  IncentiveCall transfer(long id, int party) {
    RegisteredOperator operator = chain.performance.registry().withId(id).orElseThrow();
    Bytes digest =
        chain.performance.digest(
            new RegistryMessage.OwnerChange(operator, owner(party), chain.now()));
    return new IncentiveCall.TransferOperator(
        id, owner(party), sign(operator, digest), ownerKey(party).signDigest(digest), chain.now());
  }

  /** Returns the change of a registered operator's network key. */
  IncentiveCall rotation(long id) {
    RegisteredOperator operator = chain.performance.registry().withId(id).orElseThrow();
    SecretKey next = newKey();
    var key = new NetworkKey(next.publicKey());
    Bytes digest =
        chain.performance.digest(new RegistryMessage.Rotation(operator, key, chain.now()));
    return new IncentiveCall.RotateKey(
        id, key, sign(operator, digest), next.sign(digest), chain.now());
  }

  private Bytes sign(RegisteredOperator operator, Bytes digest) {
    return Objects.requireNonNull(keys.get(operator.key())).sign(digest);
  }

  private SecretKey newKey() {
    SecretKey key = IncentiveChain.key(keys.size() + 1);
    keys.put(new NetworkKey(key.publicKey()), key);
    return key;
  }

  /** Lets parties stake, apply and pass their probation, in this order. */
  void qualify(int... parties) {
    for (int party : parties) {
      stake(party);
      chain.send(owner(party), application(party));
    }
    skip(RULES.probation());
    Roster roster = network.roster();
    for (int party : parties) {
      chain.send(
          ORACLE,
          new OpenCall.Vouch(operator(party), roster.find(operator(party)).orElseThrow().id()));
    }
  }

  Standing standing(int party) {
    return network.roster().find(operator(party)).orElseThrow();
  }

  void skip(Duration time) {
    chain.moveTo(chain.now() + time.toSeconds());
  }

  Optional<IncentiveRefusal> advance() {
    return chain.attempt(account(0xff), new OpenCall.Advance());
  }

  /** Also reads the contracts of 0.4.0, which treat all members as proven. */
  Holders holders(Roster roster) {
    return chain.reader(IncentiveContract.ADMISSION).supports("getHolders()")
        ? network.holders(roster)
        : new Holders(Set.of(), /* awaitsReport= */ false, Map.of());
  }

  Step nextStep(Roster roster) {
    return roster.nextStep(holders(roster));
  }

  /** Advances until a migration that has ended is settled. */
  void settle() {
    while (nextStep(network.roster()) instanceof Step.Settle) {
      assertThat(advance()).isEmpty();
      assertThat(chain.lastGasUsed()).as("a step fits into a block").isLessThan(MAX_STEP_GAS);
    }
  }

  /** Lets those of the copying operators finish that {@code finishes} accepts. */
  void complete(Predicate<OperatorId> finishes) {
    ContractView view = view();
    Bytes call = Abi.call("completeMigration(uint64)", Abi.big(view.migration().id()));
    operators(view, view.migration().pulling()).stream()
        .filter(finishes)
        .forEach(operator -> assertThat(chain.attempt(operator, cluster, call)).isEmpty());
  }

  /** Clears the mask of those that copy in the cluster's storage, which spares 256 transactions. */
  void finishAtOnce() {
    // Before it lie the settings, 256 slots of two words, two fields, two keyspaces and one word.
    chain.rpc(
        "anvil_setStorageAt",
        cluster.toString(),
        "0x" + Integer.toHexString(2 + 512 + 2 + 4 + 1),
        "0x" + "0".repeat(64));
  }

  /** Takes the maintenance permit if it is free, or gives it back if this operator has it. */
  void maintain(OperatorId operator, boolean isActive) {
    if (view().maintenance().equals(isActive ? Optional.empty() : Optional.of(operator))) {
      assertThat(chain.attempt(operator, cluster, Abi.call("setMaintenance(bool)", isActive)))
          .isEmpty();
    }
  }

  ContractView view() {
    return EvmClusterContract.viewAt(chain.connection, cluster);
  }

  static List<OperatorId> operators(ContractView view, SlotMask slots) {
    return slots.slots().stream()
        .map(slot -> view.operatorSlots().get(slot).orElseThrow().id())
        .toList();
  }

  /**
   * Reports all epochs that have ended.
   *
   * @param units gives the uptime of an operator
   * @param failedBps gives its share of failed audits
   */
  void report(LongToIntFunction units, LongToIntFunction failedBps) {
    for (Epoch epoch = chain.performance.nextEpoch();
        epoch.end() <= chain.now();
        epoch = epoch.plus(1)) {
      AuditedReport report = reportOf(epoch, units, failedBps);
      if (report.failedAuditsBps().isEmpty()) {
        return;
      }
      chain.send(ORACLE, new IncentiveCall.SubmitAuditedReport(report, 1, List.of()));
    }
  }

  AuditedReport reportOf(Epoch epoch, LongToIntFunction units, LongToIntFunction failedBps) {
    List<Long> ids = chain.performance.registry().eligible(epoch).stream().sorted().toList();
    List<EpochReport.Entry> entries =
        ids.stream().map(id -> entry(id, units.applyAsInt(id))).toList();
    return new AuditedReport(
        EpochReport.of(epoch, entries), ids.stream().map(failedBps::applyAsInt).toList());
  }

  private static EpochReport.Entry entry(long id, int units) {
    return new EpochReport.Entry(id, units, 0, Scores.uptime(units));
  }

  @Override
  public void close() {
    chain.close();
  }
}
