package network.wcn.app.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import network.wcn.domain.Bytes;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what a person sees who starts a single machine. */
class ConsoleIT {
  @Test
  void theStartEndsWithAddressesThatAnswerAndTheDoctorPrintsNoLog(@TempDir Path home)
      throws Exception {
    String folder = home.resolve("my data").toString();
    ProcessBuilder command =
        ChildProcess.java(
            Main.class,
            "--single",
            "--gateway",
            "--dir",
            folder,
            "--base-port=" + TestPorts.reserve(50));
    command.environment().put("LOG_FORMAT", "text");
    command.environment().remove("LOG_LEVEL");
    command.command().add(command.command().indexOf("-cp"), "-Dwcn.log.level=info");

    try (ChildProcess server = ChildProcess.start(command)) {
      URI redis = URI.create(server.awaitLine(Pattern.compile("Redis: +(.+)")).group(1));
      try (Socket gateway = new Socket(redis.getHost(), redis.getPort())) {
        gateway.getOutputStream().write(Bytes.utf8("SET key value\r\n").toArray());
        assertEquals(Bytes.utf8("+OK"), Bytes.wrap(gateway.getInputStream().readNBytes(3)));
      }
      assertThat(server.awaitLine(Pattern.compile("Try: +(.+)")).group(1))
          .isEqualTo("wcn client set greeting hello --config '" + folder + "/client.json'");
      assertThat(server.lines())
          .noneMatch(line -> line.contains(" INFO  Serving ("))
          .noneMatch(line -> line.startsWith("{"));
      assertThat(doctor(folder))
          .anyMatch(line -> line.startsWith("OK"))
          .noneMatch(line -> line.startsWith("{"));

      int _ = server.terminate();
      assertThat(server.lines()).anyMatch(line -> line.contains(" INFO  Shut down ("));
    }
  }

  private static List<String> doctor(String folder) throws Exception {
    try (ChildProcess doctor = ChildProcess.start(Main.class, "doctor", "--dir", folder)) {
      int _ = doctor.awaitExit();
      return doctor.lines();
    }
  }
}
