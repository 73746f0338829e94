package network.wcn.app.base.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.command.Output;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Runs a command as cron does: in a process without a UTF-8 locale. */
class ProcessTextTest {
  @TempDir private Path directory;

  @Command(name = "echo")
  static final class Echo implements Runnable {
    @Mixin private Output output = new Output();
    @Parameters private String[] words = {};

    public static void main(String[] arguments) {
      System.exit(CommandShell.of(new Echo()).execute(arguments));
    }

    @Override
    public void run() {
      output.line(String.join("|", words) + "|" + ProcessText.environment().get("WORD"));
    }
  }

  private String echo(String arguments) throws Exception {
    Path script =
        Files.writeString(
            directory.resolve("script"),
            "LC_ALL=C WORD=grün \"$1\" -XX:TieredStopAtLevel=1 -cp \"$2\" \"$3\" "
                + arguments
                + "; echo $?");
    Process shell =
        new ProcessBuilder(
                "sh",
                script.toString(),
                System.getProperty("java.home") + "/bin/java",
                System.getProperty("java.class.path"),
                Echo.class.getName())
            .redirectErrorStream(true)
            .start();
    return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void differentKeysStayDifferent() throws Exception {
    String printed = echo("key-ö '' key-ä 鍵");

    assertTrue(printed.endsWith("key-ö||key-ä|鍵|grün\n0\n"), printed);
  }

  @Test
  void anArgumentThatIsNotUtf8IsRefused() throws Exception {
    String printed = echo("key \"$(printf 'gr\\374n')\"");

    assertTrue(printed.contains("argument 2: is not UTF-8") && printed.endsWith("\n2\n"), printed);
  }

  @Test
  void anAnswerThatCannotBeWrittenIsAFailure() throws Exception {
    String printed = echo("key >/dev/full");

    assertTrue(printed.contains("cannot write to standard output"), printed);
    assertEquals("1", printed.lines().toList().getLast());
  }
}
