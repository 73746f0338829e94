package network.wcn.app.network;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sends inline commands to the gateway at 127.0.0.N. Values must not contain line breaks. */
record InlineRedis(int machine, int port) {
  static final String NIL = "nil";

  private static final int TIMEOUT_MILLIS = 120_000;

  /**
   * Runs commands on a new connection, and returns the last reply. Only an error keeps its type's
   * sign.
   */
  String call(String... commands) throws IOException {
    try (Socket socket = new Socket("127.0.0." + machine, port)) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      BufferedReader in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      String reply = "";
      for (String command : commands) {
        socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
        reply = readReply(in);
      }
      return reply;
    }
  }

  static boolean isError(String reply) {
    return reply.matches("-[A-Z].*");
  }

  private static String readReply(BufferedReader in) throws IOException {
    String line = readLine(in);
    return switch (line.charAt(0)) {
      case '$' -> line.equals("$-1") ? NIL : readLine(in);
      case '*' -> {
        List<String> items = new ArrayList<>();
        for (int left = Integer.parseInt(line.substring(1)); left > 0; left--) {
          items.add(readReply(in));
        }
        yield String.join(" ", items);
      }
      case '-' -> line;
      default -> line.substring(1);
    };
  }

  private static String readLine(BufferedReader in) throws IOException {
    return Optional.ofNullable(in.readLine()).orElseThrow(EOFException::new);
  }
}
