package network.wcn.app.base.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Runs a command in a process of its own, whose arguments Java has to decode. */
class CheckedCommandLineTest {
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
      output.line(String.join("|", words) + "|" + System.getenv("WORD"));
    }
  }

  private String echo(String locale, String arguments) throws Exception {
    Path script =
        Files.writeString(
            directory.resolve("script"),
            "LC_ALL="
                + locale
                + " WORD=grün \"$1\" -XX:TieredStopAtLevel=1 -cp \"$2\" \"$3\" "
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
    String printed = echo("C.UTF-8", "key-ö '' key-ä 鍵");

    assertTrue(printed.endsWith("key-ö||key-ä|鍵|grün\n0\n"), printed);
  }

  @Test
  void anArgumentThatIsNotUtf8IsRefused() throws Exception {
    String printed = echo("C.UTF-8", "key \"$(printf 'gr\\374n')\"");

    assertTrue(printed.contains("argument 2: is not UTF-8") && printed.endsWith("\n2\n"), printed);
  }

  @Test
  void anArgumentThatTheLocaleCannotDecodeIsRefused() throws Exception {
    String printed = echo("C", "key-ö");

    assertTrue(printed.contains("use a UTF-8 locale") && printed.endsWith("\n2\n"), printed);
  }

  @Test
  void anAnswerThatCannotBeWrittenIsAFailure() throws Exception {
    String printed = echo("C.UTF-8", "key >/dev/full");

    assertTrue(printed.contains("cannot write to standard output"), printed);
    assertEquals("1", printed.lines().toList().getLast());
  }
}
