package network.wcn.app.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.io.StringWriter;
import network.wcn.cli.Main;

/** Runs {@code wcn} in this JVM. */
public final class Commands {
  private Commands() {}

  public record Result(int status, String out, String err) {
    /** Returns the output of a command that has to succeed. */
    public String done() {
      assertEquals(0, status, out + err);
      return out;
    }

    JsonNode json() throws JsonProcessingException {
      return new ObjectMapper().readTree(out);
    }
  }

  /** Runs a line whose words have no spaces, formatted with {@code values}. */
  @SuppressWarnings("AnnotateFormatMethod")
  public static Result wcn(String line, Object... values) {
    String[] words = line.formatted(values).split(" ", -1);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int status =
        Main.commandLine(words)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(words);
    return new Result(status, out.toString(), err.toString());
  }
}
