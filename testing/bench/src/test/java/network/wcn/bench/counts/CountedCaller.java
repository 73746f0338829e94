package network.wcn.bench.counts;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** One connection to a gateway, which sends commands and checks their replies. */
final class CountedCaller implements AutoCloseable {
  static final String OK = "+OK\r\n";

  private final Socket gateway = new Socket();
  private final Map<CountedCommand, Long> sentCounts = new EnumMap<>(CountedCommand.class);

  void connect(int port) throws IOException {
    gateway.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    gateway.setSoTimeout(60_000);
  }

  /** Stores the keys that {@code command} expects. */
  void prepare(CountedCommand command, int valueBytes) throws IOException {
    for (int key = 0; key < CountedCommand.KEYS; key++) {
      exchange(command.preparation(key, "v".repeat(valueBytes)).stream().toList(), OK);
    }
  }

  void send(CountedCommand command, int valueBytes, int pipelined) throws IOException {
    String value = "v".repeat(valueBytes);
    List<List<String>> requests = new ArrayList<>();
    for (int i = 0; i < pipelined; i++) {
      requests.add(command.request(sentCounts.merge(command, 1L, Long::sum), value));
    }
    exchange(requests, command.reply(value));
  }

  private void exchange(List<List<String>> requests, String reply) throws IOException {
    StringBuilder text = new StringBuilder();
    for (List<String> words : requests) {
      text.append('*').append(words.size()).append("\r\n");
      words.forEach(word -> text.append(bulk(word)));
    }
    gateway.getOutputStream().write(text.toString().getBytes(US_ASCII));
    String expected = reply.repeat(requests.size());
    InputStream input = gateway.getInputStream();
    String replies = new String(input.readNBytes(expected.length()), US_ASCII);
    String restOfError = new String(input.readNBytes(input.available()), US_ASCII);
    assertThat(replies + restOfError).isEqualTo(expected);
  }

  static String bulk(String word) {
    return "$" + word.length() + "\r\n" + word + "\r\n";
  }

  @Override
  public void close() throws IOException {
    gateway.close();
  }
}
