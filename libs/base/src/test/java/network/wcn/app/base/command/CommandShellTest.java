package network.wcn.app.base.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

class CommandShellTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Command(name = "tool")
  static final class Tool extends CommandGroup {
    @Override
    protected Optional<CommandException> explain(Exception failure) {
      return failure instanceof ArithmeticException
          ? Optional.of(new CommandException(ExitStatus.BUSY, "Overflow", "too much", failure))
          : Optional.empty();
    }

    @Command(name = "add", description = "Adds one.")
    int add(@Mixin Output output, @Parameters int number) {
      if (number < 0) {
        throw new UnsatisfiedLinkError("no library");
      }
      int sum = Math.addExact(number, 1);
      output.answer("sum: " + sum, new JsonObject().put("sum", sum).put("rest", Optional.empty()));
      return ExitStatus.DONE;
    }
  }

  private int run(String... arguments) {
    return CommandShell.of(new Tool())
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(arguments);
  }

  @Test
  void anAnswerIsTextOrJson() {
    assertEquals(ExitStatus.DONE, run("add", "1"));
    assertEquals(ExitStatus.DONE, run("add", "1", "--json"));
    assertEquals("sum: 2\n{\"sum\":2}\n", out.toString());
  }

  @Test
  void aFailureThatTheGroupKnowsIsOneSentence() {
    assertEquals(ExitStatus.BUSY, run("add", "2147483647"));
    assertEquals("Error: too much\n", err.toString());
    assertEquals(ExitStatus.BUSY, run("add", "2147483647", "--json"));
    assertEquals("{\"error\":\"too much\",\"kind\":\"Overflow\"}\n", out.toString());
  }

  @Test
  void anUnforeseenErrorIsOneObjectToo() {
    assertEquals(ExitStatus.FAILED, run("add", "--json", "--", "-1"));
    assertTrue(out.toString().endsWith("no library\",\"kind\":\"Bug\"}\n"), out::toString);
    assertTrue(err.toString().contains("at network.wcn"), err::toString);
  }

  @Test
  void outputThatDoesNotArriveIsAFailure() {
    PrintWriter closed = new PrintWriter(out);
    closed.close();
    for (String[] arguments : List.of(new String[] {"add", "1", "--json"}, new String[] {"-h"})) {
      err.getBuffer().setLength(0);
      int status =
          CommandShell.of(new Tool())
              .setOut(closed)
              .setErr(new PrintWriter(err))
              .execute(arguments);

      assertEquals(ExitStatus.FAILED, status);
      assertTrue(err.toString().contains("cannot write to standard output"), err::toString);
    }
  }

  @Test
  void wrongUsageShowsTheUsageOfTheCommand() {
    assertEquals(ExitStatus.WRONG_USAGE, run("add", "one"));
    assertTrue(err.toString().endsWith("For details, run: tool add --help\n"), err::toString);
    assertEquals(ExitStatus.WRONG_USAGE, run());
    assertTrue(err.toString().contains("Adds one."), err::toString);
    assertEquals(ExitStatus.WRONG_USAGE, run("add", "--json"));
    assertTrue(out.toString().contains("\"kind\":\"WrongUsage\""), out::toString);
  }
}
