package network.wcn.bench.compare;

import static network.wcn.harness.Waiting.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A connection to a gateway, for inline commands whose replies are lines of text. */
record GatewayLine(Socket socket, BufferedReader replies) implements AutoCloseable {
  /** Connects as soon as the gateway listens. */
  static GatewayLine to(int port) {
    return await()
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(
            () -> {
              Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
              return new GatewayLine(
                  socket,
                  new BufferedReader(
                      new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII)));
            },
            _ -> true);
  }

  /** Sends a pipeline, and returns the last line of each reply. */
  List<String> call(List<String> requests) {
    try {
      socket
          .getOutputStream()
          .write((String.join("\r\n", requests) + "\r\n").getBytes(StandardCharsets.US_ASCII));
      List<String> lines = new ArrayList<>();
      while (lines.size() < requests.size()) {
        lines.add(readReply());
      }
      return lines;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String readReply() throws IOException {
    String line = replies.readLine();
    if (line.startsWith("*")) {
      for (int left = Integer.parseInt(line.substring(1)); left > 0; left--) {
        line = readReply();
      }
      return line;
    }
    return line.startsWith("$") && !line.equals("$-1") ? replies.readLine() : line;
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
