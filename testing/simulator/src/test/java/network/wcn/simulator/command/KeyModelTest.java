package network.wcn.simulator.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.wcn.harness.Seeds;
import network.wcn.simulator.spec.KeyModel;
import network.wcn.simulator.spec.KeyState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the model against Valkey. A line of answers has the Unix time in milliseconds, a command
 * and its reply, with tabs between them.
 */
class KeyModelTest {
  /** From Valkey 9.1.0: the first lines of what the long test leaves in {@code target}. */
  private static final Path RECORDED = Path.of("src/test/resources/valkey-answers.txt");

  private static final int COMMANDS_OF_ONE_USE = 40;

  /** Valkey answers in microseconds, so only such short TTLs end between its commands. */
  private static final Generator.Ttls TTLS =
      new Generator.Ttls(List.of(4L, 5_000L, 3_600_000L), List.of(3L, 3_600_000L, 3_600_000L));

  private static void assertTheModelGives(List<String> answers) {
    KeyState state = KeyState.ABSENT;
    for (String line : answers) {
      String[] parts = line.split("\t", -1);
      long now = Long.parseLong(parts[0]);
      List<String> command = List.of(parts[1].split(" ", -1));
      KeyState kept = duringLastMillisecond(state, now);
      KeyState before =
          KeyModel.run(kept, command, now).reply().equals(parts[2]) ? kept : state.at(now);
      KeyModel.Result result = KeyModel.run(before, command, now);
      assertThat(result.reply()).as(() -> line + " on " + before).isEqualTo(parts[2]);
      state = result.state();
    }
  }

  /** Valkey may keep a key, but not a field, during the millisecond of its expiration. */
  private static KeyState duringLastMillisecond(KeyState state, long now) {
    KeyState ofFields = new KeyState(state.type(), state.entries(), Long.MAX_VALUE).at(now);
    return new KeyState(state.type(), ofFields.entries(), state.expiresAt()).at(now - 1);
  }

  @Test
  void theModelGivesTheRecordedAnswersOfValkey() throws IOException {
    assertTheModelGives(Files.readAllLines(RECORDED));
  }

  @Test
  void theRecordedAnswersHaveEveryCommandOfTheGenerator() throws IOException {
    Set<String> names = new TreeSet<>();
    Files.readAllLines(RECORDED).forEach(line -> names.add(line.split("[\t ]", -1)[1]));

    assertThat(
            Template.ALL.stream()
                .flatMap(each -> Stream.of(each.text().split(" ", -1)[0].split("\\|", -1))))
        .isSubsetOf(names);
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void theModelGivesTheAnswersOfARunningValkey(@TempDir Path directory) throws Exception {
    SplittableRandom random = new SplittableRandom(Seeds.first(1));
    List<String> answers = new ArrayList<>();
    try (Valkey valkey = new Valkey(directory)) {
      long now = System.currentTimeMillis();
      while (answers.size() < 10_000) {
        KeyUse use =
            KeyUse.draw(
                random,
                /* hasAtomicKeys= */ true,
                /* allowsTtls= */ true,
                /* allowsAbandonedWrites= */ false);
        for (int i = 0; i < COMMANDS_OF_ONE_USE; i++) {
          Generator generator = new Generator(random, now, TTLS);
          List<String> command =
              i == 0 ? List.of("DEL", "key") : generator.fill(generator.oneOf(use.templates()));
          Valkey.Answer answer = valkey.run(command);
          valkey.awaitExpiringFields();
          now = answer.unixMillis();
          answers.add(
              now + "\t" + String.join(" ", command) + "\t" + Replies.of(command, answer.reply()));
        }
      }
    }
    Files.write(Path.of("target", RECORDED.getFileName().toString()), answers);

    assertTheModelGives(answers);
  }
}
