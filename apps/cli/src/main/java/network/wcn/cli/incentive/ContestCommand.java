package network.wcn.cli.incentive;

import java.util.Optional;
import network.wcn.app.rewards.PenaltyJson;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.Penalty;
import network.wcn.domain.incentive.UtcTime;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn operator contest}: objects to a penalty before it is final. */
@Command(
    name = "contest",
    description = "Asks the network's guardian to lift a penalty that is not final yet.")
public final class ContestCommand implements Runnable {
  private static final int MAX_REASON_LENGTH = 500;

  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private IncentiveOptions incentives = new IncentiveOptions();

  @Option(
      names = "--epoch",
      description = "Epoch of the penalty (default: the epoch of the latest report).")
  private @Nullable Integer number;

  @Option(
      names = "--reason",
      required = true,
      paramLabel = "TEXT",
      description = "Why you contest the penalty, or a link. It is published on the chain.")
  private String reason = "";

  @Override
  public void run() {
    change
        .output()
        .requireRange("the length of --reason", reason.strip().length(), 1, MAX_REASON_LENGTH);
    Optional<Epoch> named =
        change.output().checked(() -> Optional.ofNullable(number).map(Epoch::new));
    incentives.run(
        change,
        session ->
            contest(session, named.orElseGet(() -> session.performance().nextEpoch().plus(-1))));
  }

  private void contest(IncentiveSession session, Epoch epoch) {
    Penalty penalty = session.penalties().penalty(epoch, session.operator(null).id());
    new Transactions(session, change)
        .add(new IncentiveCall.Contest(epoch, penalty.id(), reason.strip()))
        .send(
            "Contests this penalty:\n  %s\nIt is final on %s unless the guardian lifts it before, so write to the guardian too."
                .formatted(
                    PenaltyText.penalty(penalty),
                    UtcTime.text(session.performance().claimableAt(epoch))),
            PenaltyJson.of(penalty));
  }
}
