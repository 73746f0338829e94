package network.wcn.devnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.adapter.evm.incentive.EvmIncentiveContracts;
import network.wcn.anvil.Anvil;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.environment.ShellWords;
import network.wcn.app.base.input.InputException;
import network.wcn.cli.contract.ContractText;
import network.wcn.cli.setup.SecretFolder;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code wcn devnet stranger}: creates a funded operator that can apply to an open devnet. */
@Command(
    name = "stranger",
    description = {
      "Starts the servers of a would-be operator of an open network, and funds it with tokens and ether.",
      "It prints the commands with which that operator stakes and applies."
    })
final class StrangerCommand implements Runnable {
  @Mixin
  private DevnetCommand.DirectoryOption directoryOption = new DevnetCommand.DirectoryOption();

  @Override
  public void run() {
    Devnet devnet = directoryOption.devnet();
    DevnetFile before = devnet.network().read();
    if (!before.hasNoOwner() || !devnet.isRunning(ServerName.CHAIN)) {
      throw new CommandException("this needs a running network that was started with --open");
    }
    int number = before.operators().size() + 1;
    DevnetFile.Operator operator =
        DevnetPlan.of(devnet.network().directory(), before).operator(number);
    String stakingKey = DevnetIncentives.newKey();
    fund(before, DevnetIncentives.account(stakingKey), OperatorId.parse(operator.id()));
    List<String> apply = applyCommand(devnet, number, operator);
    DevnetFile file =
        devnet.network().update(old -> old.withProspectiveOperator(operator, stakingKey));
    directoryOption.printText("starting the servers of operator " + number);
    devnet.start(file.namesOf(number));
    directoryOption.answer(
        "Operator %d (%s) is not part of the network yet. It joins by:%n%n  ./wcn operator stake lock --tokens 250000 --weeks 104 --as %d --config %s%n  ./wcn %s"
            .formatted(
                number,
                operator.id(),
                number,
                ShellWords.quotedIfNeeded(devnet.network().file().toString()),
                apply.stream().map(ShellWords::quotedIfNeeded).collect(Collectors.joining(" "))),
        new JsonObject().put("operator", number).put("id", operator.id()).put("apply", apply));
  }

  private static void fund(DevnetFile file, OperatorId staker, OperatorId operator) {
    Anvil.fund(file.chain().port(), List.of(staker, operator));
    String rewards = Objects.requireNonNull(file.findIncentives().orElseThrow().rewardsAddress());
    try (EvmConnection holder = DevnetIncentives.connect(file, file.chain().ownerPrivateKey())) {
      DevnetIncentives.send(
          EvmIncentiveContracts.ofRewards(holder, OperatorId.parse(rewards)),
          new IncentiveCall.Transfer(staker, DevnetIncentives.OPERATOR_TOKENS));
    }
  }

  /** Writes the two keys that the command reads. */
  private static List<String> applyCommand(
      Devnet devnet, int number, DevnetFile.Operator operator) {
    Path keys = devnet.network().directory().resolve("keys-" + number);
    List<String> words = new ArrayList<>(List.of("operator", "apply", "--name", operator.name()));
    operator
        .nodes()
        .forEach(node ->
            words.addAll(List.of("--node", ContractText.line(DevnetGenesis.endpoint(node)))));
    words.addAll(
        List.of(
            "--operator-key-file",
            write(keys.resolve("account"), operator.privateKey()),
            "--secret-key-file",
            write(keys.resolve("node"), operator.nodes().getFirst().secretKey()),
            "--as",
            Integer.toString(number),
            "--config",
            devnet.network().file().toString()));
    return words;
  }

  private static String write(Path file, String key) {
    try {
      Files.deleteIfExists(file);
      SecretFolder.write(file, Bytes.utf8(key + "\n"));
      return file.toString();
    } catch (IOException e) {
      throw new CommandException("cannot write " + file + ": " + InputException.describe(e), e);
    }
  }
}
