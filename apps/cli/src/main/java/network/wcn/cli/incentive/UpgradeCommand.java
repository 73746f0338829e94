package network.wcn.cli.incentive;

import java.util.ArrayList;
import java.util.List;
import network.wcn.adapter.evm.incentive.Governance;
import network.wcn.adapter.evm.incentive.IncentiveDeployment;
import network.wcn.adapter.evm.transaction.PlannedTransaction;
import network.wcn.app.base.command.JsonObject;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.contract.FeeCheck;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.incentive.IncentiveContracts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code wcn admin incentives upgrade}: upgrades the contracts to this release's code. If repeated
 * after a failure, it upgrades the remaining contracts.
 */
@Command(
    name = "upgrade",
    description =
        "Upgrades the deployed contracts to this release. Addresses and state are preserved.")
final class UpgradeCommand implements Runnable {
  /** The gas assumed for pointing a proxy to its new code. */
  private static final long UPGRADE_GAS = 50_000;

  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private IncentiveOptions incentives = new IncentiveOptions();

  @Option(
      names = "--code-only",
      description =
          "Deploy the code with any account, and print the calls to propose at a timelock.")
  private boolean isCodeOnly;

  @Override
  public void run() {
    incentives.run(change, this::upgrade);
  }

  private void upgrade(IncentiveSession session) {
    Governance governance = session.governance();
    List<IncentiveContract> outdated =
        (isCodeOnly ? governance.ownContracts() : RoleCommands.administered(session))
            .stream().filter(governance::isOutdated).toList();
    JsonObject json =
        new JsonObject()
            .put("version", Governance.VERSION)
            .put("contracts", outdated.stream().map(IncentiveContract::label).toList());
    if (outdated.isEmpty()) {
      change.finish(json, "unchanged", "Nothing to change: the contracts are up to date.");
      return;
    }
    OperatorId sender = change.isDryRun() ? session.account() : session.signer().account();
    var deployment = new IncentiveDeployment(session.chain(), sender, (_, _, _) -> {});
    String text =
        "%s version %s: %s.\nSent by %s on chain %s. %s"
            .formatted(
                isCodeOnly ? "Deploys the code of" : "Upgrades to",
                Governance.VERSION,
                RewardText.labels(outdated),
                sender,
                session.contracts().chainId(),
                FeeCheck.check(session.chain(), sender, plan(session, deployment, outdated), json));
    if (!Transactions.previewAndConfirm(change, text, json)) {
      return;
    }
    List<JsonObject> calls = new ArrayList<>();
    for (IncentiveContract contract : outdated) {
      OperatorId code = change.send(sender, () -> deployment.deployCode(contract));
      calls.add(sendOrPrint(session, new IncentiveCall.Upgrade(contract, code)));
    }
    change.finish(
        json.put("calls", calls),
        "done",
        isCodeOnly ? "Nothing is upgraded yet: the admin has to make these calls." : "Done.");
  }

  private List<PlannedTransaction> plan(
      IncentiveSession session, IncentiveDeployment deployment, List<IncentiveContract> outdated) {
    List<PlannedTransaction> plan = new ArrayList<>();
    for (IncentiveContract contract : outdated) {
      plan.add(deployment.planCode(contract));
      if (!isCodeOnly) {
        plan.add(
            PlannedTransaction.call(session.address(contract), Bytes.empty())
                .assuming(UPGRADE_GAS));
      }
    }
    return plan;
  }

  /** Makes the call, or prints it for the admin. */
  private JsonObject sendOrPrint(IncentiveSession session, IncentiveCall.Upgrade call) {
    IncentiveContracts.EncodedCall encoded = session.contracts().encode(call);
    JsonObject json = Transactions.json(encoded).put("code_address", call.code());
    if (isCodeOnly) {
      change
          .output()
          .printText(
              "%s: to %s, data 0x%s"
                  .formatted(call.contract().label(), encoded.to(), encoded.data().toHex()));
      return json;
    }
    CallReceipt receipt = change.send(session.account(), () -> session.contracts().submit(call));
    change.output().note(call.contract().label() + " runs the code at " + call.code() + ".");
    return json.put("transaction", receipt.transaction());
  }
}
