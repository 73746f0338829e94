package network.wcn.adapter.evm.incentive;

import static network.wcn.adapter.evm.incentive.IncentiveChain.ADMIN;
import static network.wcn.adapter.evm.incentive.IncentiveChain.FIRST;
import static network.wcn.adapter.evm.incentive.IncentiveChain.PARAMETERS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AcceptedReport;
import network.wcn.domain.incentive.AuditedReport;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochReport;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.domain.incentive.OperatorAccount;
import network.wcn.domain.incentive.OracleQuorum;
import network.wcn.domain.incentive.OwnWord;
import network.wcn.domain.incentive.Penalty;
import network.wcn.domain.incentive.PenaltyRules;
import network.wcn.domain.incentive.ReportRules;
import network.wcn.domain.incentive.Role;
import network.wcn.domain.incentive.Suspension;
import network.wcn.port.incentive.PenaltyReader;

/**
 * Makes seeded random calls about penalties and oracles, to both the contract and the domain's
 * rules.
 */
final class PenaltyHistory {
  private static final List<Long> IDS = List.of(1L, 2L, 3L);
  private static final List<ChainSigner> SIGNERS =
      IntStream.rangeClosed(1, 4)
          .mapToObj(i -> ChainSigner.of(String.format(Locale.ROOT, "%064x", i)))
          .toList();

  /** The last signer is none. */
  private static final List<OperatorId> ORACLES =
      SIGNERS.stream().limit(3).map(ChainSigner::account).toList();

  private final IncentiveChain chain;
  private final PenaltyReader reader;
  private final long seed;
  private final SplittableRandom random;
  private final Set<String> outcomes;

  private final NavigableMap<Long, PenaltyRules> rules =
      new TreeMap<>(Map.of(0L, PenaltyRules.OFF));
  private final Map<Epoch, Sent> reports = new HashMap<>();
  private final Set<Epoch> voided = new HashSet<>();
  private final Set<List<Long>> contested = new HashSet<>();
  private final Set<List<Long>> pardoned = new HashSet<>();
  private final Map<Long, Suspension> suspensions = new HashMap<>();
  private OracleQuorum quorum = OracleQuorum.ONE;
  private Epoch next = FIRST;

  /** An accepted report, and who was suspended then. */
  private record Sent(AuditedReport report, AcceptedReport accepted, List<Long> suspended) {}

  /**
   * @param outcomes gets the names of the calls that succeed and of the errors that occur
   */
  PenaltyHistory(IncentiveChain chain, long seed, Set<String> outcomes) {
    this.chain = chain;
    this.reader = chain.performance.penalties();
    this.seed = seed;
    this.random = new SplittableRandom(seed);
    this.outcomes = outcomes;
  }

  void run(int steps) {
    for (long id : IDS) {
      chain.send(
          ADMIN,
          chain.registration(
              IncentiveChain.account((int) id), owner(id), IncentiveChain.key((int) id)));
    }
    ORACLES.forEach(oracle ->
        chain.send(
            ADMIN,
            new IncentiveCall.SetRole(
                IncentiveContract.PERFORMANCE_MANAGER, Role.ORACLE, oracle, true)));
    schedule();
    for (int step = 0; step < steps; step++) {
      step(pick(IDS), next.plus(pick(List.of(-1, -1, -1, -1, -2, 0))));
    }
    for (Epoch epoch = FIRST; epoch.number() <= next.number(); epoch = epoch.plus(1)) {
      compareBooks(epoch);
    }
  }

  private void step(long id, Epoch epoch) {
    switch (random.nextInt(16)) {
      case 0, 1, 2, 3 -> report(next);
      case 4 -> report(reports.containsKey(epoch) ? epoch : next);
      case 5, 6 ->
          chain.moveTo(Math.max(chain.now() + 1, claimableAt(epoch) + random.nextInt(-1, 1)));
      case 7 -> contest(epoch, id, owner(rarely() ? pick(IDS) : id));
      case 8 -> pardon(epoch, id, rarely() ? owner(id) : ADMIN);
      case 9, 10, 11 -> suspend(id, epoch);
      case 12 -> reinstate(id);
      case 13 -> {
        var changed = new OracleQuorum(random.nextInt(1, 4));
        compare(
            ADMIN,
            new IncentiveCall.SetOracleQuorum(changed),
            Optional.empty(),
            () -> quorum = changed);
      }
      case 14 ->
          compare(
              ADMIN,
              new IncentiveCall.VoidReport(epoch),
              ReportRules.voidRefusal(epoch, claimableAt(epoch), chain.now()),
              () -> voided.add(epoch));
      default -> schedule();
    }
  }

  private void schedule() {
    int withholdAt = pick(List.of(0, 500, 500, 500, 10_000));
    var changed =
        new PenaltyRules(
            pick(List.of(0, 1, 10, 100)),
            withholdAt,
            withholdAt == 0 ? 0 : pick(List.of(0, 1, 2, 2)));
    compare(
        ADMIN,
        new IncentiveCall.SchedulePenaltyRules(changed),
        Optional.empty(),
        () -> rules.put(Epoch.at(chain.now()).number() + 1, changed));
  }

  private void report(Epoch epoch) {
    chain.moveTo(Math.max(chain.now() + 1, epoch.end()));
    long revision = revision(epoch) + 1;
    AuditedReport report = drawReport(epoch);
    OperatorId sender = pick(ORACLES);
    List<OperatorId> accounts = new ArrayList<>(List.of(sender));
    List<Bytes> signatures = new ArrayList<>(List.of(Bytes.of(new byte[pick(List.of(0, 65))])));
    for (int i = random.nextInt(6); i > 0; i--) {
      ChainSigner signer = pick(SIGNERS);
      boolean isOfAnotherRevision = rarely();
      AuditedReport signed =
          rarely()
              ? new AuditedReport(report.uptime(), report.failedAuditsBps(), drawAccounts())
              : report;
      signatures.add(
          signer.signDigest(reader.digest(signed, revision + (isOfAnotherRevision ? 1 : 0))));
      accounts.add(
          isOfAnotherRevision || !signed.equals(report) ? OperatorId.ZERO : signer.account());
    }
    var order = new ReportRules(next, revision(next.plus(-1)), PARAMETERS, Set.copyOf(IDS));
    Optional<IncentiveRefusal> refusal =
        voided.contains(epoch)
            ? order.refusalAfterVoid(report.uptime(), revision, revision - 1)
            : order.refusal(report.uptime(), revision, chain.now());
    compare(
        sender,
        new IncentiveCall.SubmitAuditedReport(report, revision, signatures),
        refusal.or(report::refusal).or(() -> quorum.refusal(accounts, ORACLES::contains)),
        () -> {
          var accepted = new AcceptedReport(epoch, revision, chain.now(), reader.hash(report));
          reports.put(
              epoch,
              new Sent(
                  report,
                  accepted,
                  IDS.stream().filter(id -> suspension(id).isSuspended()).toList()));
          voided.remove(epoch);
          next = epoch.equals(next) ? next.plus(1) : next;
          assertThat(chain.performance.accepted(epoch)).contains(accepted);
          assertThat(reader.acceptedAccountsHash(epoch))
              .isEqualTo(
                  report.accounts().stream().findAny().map(_ -> reader.accountsHash(report)));
        });
  }

  private AuditedReport drawReport(Epoch epoch) {
    List<EpochReport.Entry> entries = new ArrayList<>();
    for (long id : IDS.subList(rarely() ? 1 : 0, IDS.size())) {
      int units = random.nextInt(1, Epoch.UNITS);
      entries.add(new EpochReport.Entry(id, units, 900, PARAMETERS.score(units, 900)));
    }
    List<Integer> shares = List.of(0, 1, 37, 499, 500, 500, 10_000, rarely() ? 10_001 : 10_000);
    return new AuditedReport(
        EpochReport.of(epoch, entries),
        Stream.generate(() -> pick(shares))
            .limit(rarely() ? random.nextInt(2) : entries.size())
            .toList(),
        rarely() ? List.of() : drawAccounts());
  }

  private List<OperatorAccount> drawAccounts() {
    var said = new OwnWord(random.nextInt(1_000_000), 0, 0, 1, 0);
    return List.of(new OperatorAccount(1, new OperatorAccount.Audited(15, 1, 0), said));
  }

  private void contest(Epoch epoch, long id, OperatorId sender) {
    compare(
        sender,
        new IncentiveCall.Contest(epoch, id, "the disk was fine"),
        sender.equals(owner(id))
            ? reviewRefusal(epoch, id)
            : Optional.of(IncentiveError.NOT_OWNER.with(sender, id)),
        () -> contested.add(List.of(epoch.number(), id)));
  }

  private void pardon(Epoch epoch, long id, OperatorId sender) {
    compare(
        sender,
        new IncentiveCall.Pardon(epoch, id),
        sender.equals(ADMIN)
            ? reviewRefusal(epoch, id)
            : Optional.of(IncentiveError.MISSING_ROLE.with(sender, Role.GUARDIAN)),
        () -> pardoned.add(List.of(epoch.number(), id)));
  }

  private void suspend(long id, Epoch last) {
    compare(
        IncentiveChain.account(99),
        new IncentiveCall.Suspend(id, last),
        suspension(id)
            .refusal(
                last,
                rules(last),
                epoch -> penalty(epoch, id).isWithheld() && chain.now() >= claimableAt(epoch)),
        () -> suspensions.put(id, suspension(id).begun()));
  }

  private void reinstate(long id) {
    compare(
        ADMIN,
        new IncentiveCall.Reinstate(id),
        Optional.of(IncentiveError.UNCHANGED_STATE.with())
            .filter(_ -> !suspension(id).isSuspended()),
        () -> suspensions.put(id, suspension(id).ended(chain.now())));
  }

  private void compare(
      OperatorId sender, IncentiveCall call, Optional<IncentiveRefusal> expected, Runnable effect) {
    assertThat(chain.attempt(sender, call))
        .as("-Dwcn.seed=%d at %d: %s", seed, chain.now(), call)
        .isEqualTo(expected);
    if (expected.isEmpty()) {
      effect.run();
    }
    outcomes.add(
        expected.map(refusal -> refusal.error().name()).orElse(call.getClass().getSimpleName()));
  }

  private void compareBooks(Epoch epoch) {
    for (long id : IDS) {
      String what = "-Dwcn.seed=%s: operator %s in epoch %s".formatted(seed, id, epoch);
      int uptimeScore =
          sent(epoch).filter(sent -> !sent.suspended.contains(id)).stream()
              .flatMap(sent -> sent.report.uptime().entries().stream())
              .filter(entry -> entry.id() == id)
              .mapToInt(EpochReport.Entry::scoreBps)
              .sum();
      assertThat(reader.penalty(epoch, id)).as(what).isEqualTo(penalty(epoch, id));
      assertThat(reader.suspension(id)).as(what).isEqualTo(suspension(id));
      assertThat(chain.performance.claims(owner(id), epoch, epoch.plus(1)).getFirst().scoreBps())
          .as(what)
          .isEqualTo(penalty(epoch, id).applyTo(uptimeScore));
    }
  }

  private Optional<Sent> sent(Epoch epoch) {
    return Optional.ofNullable(reports.get(epoch)).filter(_ -> !voided.contains(epoch));
  }

  private long revision(Epoch epoch) {
    return Optional.ofNullable(reports.get(epoch)).map(sent -> sent.accepted.revision()).orElse(0L);
  }

  private long claimableAt(Epoch epoch) {
    return sent(epoch).map(sent -> sent.accepted.claimableAt()).orElse(0L);
  }

  private PenaltyRules rules(Epoch epoch) {
    return Objects.requireNonNull(rules.floorEntry(epoch.number())).getValue();
  }

  private Penalty penalty(Epoch epoch, long id) {
    List<Long> key = List.of(epoch.number(), id);
    return new Penalty(
        epoch,
        id,
        rules(epoch),
        sent(epoch).map(sent -> sent.report.failedAuditsBps(id)).orElse(0),
        contested.contains(key),
        pardoned.contains(key));
  }

  private Optional<IncentiveRefusal> reviewRefusal(Epoch epoch, long id) {
    return penalty(epoch, id).reviewRefusal(claimableAt(epoch), chain.now());
  }

  private Suspension suspension(long id) {
    return suspensions.getOrDefault(id, Suspension.never(id));
  }

  private static OperatorId owner(long id) {
    return IncentiveChain.account(0x10 + (int) id);
  }

  private boolean rarely() {
    return random.nextInt(10) == 0;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
