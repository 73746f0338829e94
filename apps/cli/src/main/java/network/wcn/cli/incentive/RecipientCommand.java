package network.wcn.cli.incentive;

import java.util.ArrayList;
import java.util.List;
import network.wcn.app.base.command.JsonObject;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code wcn operator recipient}: names the account to which claims pay. */
@Command(name = "recipient", description = "Sends all rewards that you claim to another account.")
public final class RecipientCommand implements Runnable {
  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private IncentiveOptions incentives = new IncentiveOptions();

  @Parameters(
      paramLabel = "ADDRESS",
      description =
          "Account that receives the rewards. Pass your own staking account to stop redirecting them.")
  private OperatorId recipient = OperatorId.ZERO;

  @Override
  public void run() {
    incentives.run(change, this::redirect);
  }

  private void redirect(IncentiveSession session) {
    session.requireRecipient(recipient);
    OperatorId account = session.account();
    List<IncentiveContract> contracts = new ArrayList<>();
    if (!session.staking().recipient(account).equals(recipient)) {
      contracts.add(IncentiveContract.DISTRIBUTOR);
    }
    session
        .contracts()
        .performance()
        .filter(performance -> !performance.recipient(account).equals(recipient))
        .ifPresent(_ -> contracts.add(IncentiveContract.REWARDS));
    OperatorId stored = recipient.equals(account) ? OperatorId.ZERO : recipient;
    Transactions.sendToEach(
        session,
        change,
        contracts,
        contract -> new IncentiveCall.SetRecipient(contract, stored),
        "Claims of %s pay to %s from now on, for earlier weeks too. The stake stays yours."
            .formatted(account, recipient),
        new JsonObject().put("recipient", recipient));
  }
}
