package network.wcn.simulator.command;

import static network.wcn.harness.Waiting.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.wcn.gateway.resp.Reply;

/** The {@code valkey-server} on the path, and a connection for commands without line breaks. */
final class Valkey implements AutoCloseable {
  private final Process server;
  private final SocketChannel socket;
  private final BufferedReader in;
  private final Writer out;

  /** A reply, and the Unix time in milliseconds at which the server ran the command. */
  record Answer(long unixMillis, Reply reply) {}

  Valkey(Path directory) throws IOException {
    Path address = directory.resolve("socket");
    this.server =
        new ProcessBuilder(
                "valkey-server",
                "--port",
                "0",
                "--hz",
                "500",
                "--save",
                "",
                "--unixsocket",
                address.toString())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    this.socket =
        await()
            .ignoreExceptions()
            .until(
                () -> SocketChannel.open(UnixDomainSocketAddress.of(address)),
                SocketChannel::isOpen);
    this.in = new BufferedReader(Channels.newReader(socket, StandardCharsets.UTF_8));
    this.out = Channels.newWriter(socket, StandardCharsets.UTF_8);
  }

  /** Time stands still in a transaction, so another key's TTL shows the command's time. */
  Answer run(List<String> command) throws IOException {
    out.write(
        "MULTI\r\nSET clock 0 PX 1000\r\nPEXPIRETIME clock\r\n%s\r\nEXEC\r\n"
            .formatted(String.join(" ", command)));
    out.flush();
    for (int queued = 0; queued < 4; queued++) {
      Reply _ = read();
    }
    List<Reply> replies = Replies.elements(read());
    return new Answer(Long.parseLong(Replies.text(replies.get(1))) - 1_000, replies.getLast());
  }

  /**
   * Waits until the fields of the key that expire within a second are gone. Valkey removes expired
   * fields in the background, and counts them until then.
   */
  void awaitExpiringFields() throws IOException {
    String fields = Generator.FIELDS.size() + " " + String.join(" ", Generator.FIELDS);
    boolean isSettled = !Replies.text(run(List.of("TYPE key")).reply()).equals("hash");
    while (!isSettled) {
      long lasting =
          Replies.elements(run(List.of("HPTTL key FIELDS", fields)).reply()).stream()
              .mapToLong(ttl -> Long.parseLong(Replies.text(ttl)))
              .filter(millis -> millis == -1 || millis > 1_000)
              .count();
      isSettled = Long.parseLong(Replies.text(run(List.of("HLEN key")).reply())) == lasting;
    }
  }

  private Reply read() throws IOException {
    String line = in.readLine();
    String rest = line.substring(1);
    return switch (line.charAt(0)) {
      case '+' -> new Reply.Status(rest);
      case '-' -> new Reply.Failure(rest);
      case ':' -> Reply.of(Long.parseLong(rest));
      case '$' -> rest.equals("-1") ? Reply.Nil.INSTANCE : Reply.of(in.readLine());
      default -> {
        List<Reply> elements = new ArrayList<>();
        for (int left = Integer.parseInt(rest); left > 0; left--) {
          elements.add(read());
        }
        yield new Reply.Array(elements);
      }
    };
  }

  @Override
  public void close() throws IOException {
    socket.close();
    Process _ = server.destroyForcibly().onExit().join();
  }
}
