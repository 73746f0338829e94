package network.wcn.cli.open;

import java.util.ArrayList;
import java.util.List;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.rewards.RosterText;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.incentive.IncentiveOptions;
import network.wcn.cli.incentive.IncentiveSession;
import network.wcn.cli.incentive.Transactions;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.open.Roster;
import network.wcn.domain.open.Standing;
import network.wcn.domain.open.Step;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code wcn operator advance}: performs the next membership step, which an oracle normally does
 * automatically.
 */
@Command(
    name = "advance",
    description = {
      "Performs the next membership step in an open network: records who must leave,"
          + " or starts, aborts or settles a migration.",
      "Any account can run this command."
    })
public final class AdvanceCommand implements Runnable {
  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private IncentiveOptions incentives = new IncentiveOptions();

  @Override
  public void run() {
    incentives.run(change, this::advance);
  }

  private void advance(IncentiveSession session) {
    Roster roster = session.openNetwork().roster();
    session.requireUpToDate(IncentiveContract.ADMISSION);
    Transactions transactions = new Transactions(session, change);
    List<String> effects = new ArrayList<>();
    for (Standing operator : roster.dueReviews()) {
      transactions.add(new OpenCall.Review(operator.address()));
      effects.add(RosterText.review(roster, operator));
    }
    String note = "Run this again for the step that follows.";
    if (effects.isEmpty()) {
      transactions.add(new OpenCall.Advance());
      Step step = roster.nextStep(session.openNetwork().holders(roster));
      effects.add(RosterText.step(step));
      note = "";
      if (step instanceof Step.Start(var joining, var leaving)) {
        int members = roster.members().size() + joining.size() - leaving.size();
        note = RosterText.sharedShards(members, roster.minWeight());
      }
    }
    transactions.send(
        ("This step will have these effects:\n  " + String.join("\n  ", effects) + "\n" + note)
            .strip(),
        new JsonObject().put("effects", effects));
  }
}
