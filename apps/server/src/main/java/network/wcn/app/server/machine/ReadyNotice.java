package network.wcn.app.server.machine;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import network.wcn.app.base.command.Printable;
import network.wcn.app.base.environment.GivenVariables;
import network.wcn.app.base.environment.ShellWords;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.log.LogConfigurator;
import network.wcn.app.base.log.LogFormat;
import network.wcn.clientapp.ListenerSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Prints a notice once a machine is ready, with its addresses and commands to try. */
final class ReadyNotice {
  private static final Logger log = LoggerFactory.getLogger(ReadyNotice.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final String MESSAGE = "The server is ready";

  private final MachineSettings settings;

  /** One line of the notice, which is a field in a JSON log. */
  private record Item(String field, String label, String value) {}

  ReadyNotice(MachineSettings settings) {
    this.settings = settings;
  }

  /**
   * Shows the notice once {@code isReady} holds, unless the machine stops first. Does not block.
   */
  void showWhen(BooleanSupplier isReady, Lifecycle lifecycle) {
    Thread.ofPlatform()
        .name("ready-notice")
        .daemon()
        .start(() -> {
          while (!lifecycle.awaitClosed(POLL_INTERVAL)) {
            if (isReady.getAsBoolean()) {
              show();
              return;
            }
          }
        });
  }

  private void show() {
    if (LogFormat.of(new GivenVariables(settings.folder().variables(MachineFolder.NODE)))
        == LogFormat.TEXT) {
      System.err.print("\n" + text() + "\n");
      LogConfigurator.showRoutineLines();
      return;
    }
    LoggingEventBuilder record = log.atInfo();
    for (Item item : items()) {
      record = record.addKeyValue(item.field(), item.value());
    }
    record.log(MESSAGE);
  }

  String text() {
    return items().stream()
        .map(item -> "  %-12s %s\n".formatted(item.label() + ":", Printable.line(item.value())))
        .collect(Collectors.joining("", MESSAGE + ".\n", ""));
  }

  private List<Item> items() {
    List<Item> items = new ArrayList<>();
    settings
        .gateway()
        .ifPresent(gateway ->
            items.add(new Item("gateway", "Redis", url("redis", gateway.app().listener()))));
    settings
        .relay()
        .ifPresent(
            relay -> items.add(new Item("relay", "Relay", url("ws", relay.app().listener()))));
    items.add(
        new Item(
            "status_page",
            "Status page",
            "http://localhost:" + settings.node().common().metricsPort() + "/"));
    items.add(new Item("try", "Try", commandToTry()));
    return items;
  }

  private static String url(String scheme, ListenerSettings listener) {
    InetAddress address = listener.address().getAddress();
    String host = address.isAnyLocalAddress() ? "localhost" : address.getHostAddress();
    return "%s%s://%s:%d"
        .formatted(
            scheme,
            listener.tls().isPresent() ? "s" : "",
            host.contains(":") ? "[" + host + "]" : host,
            listener.address().getPort());
  }

  /**
   * Suggests a write if the folder has a {@code client.json}, as in a network of one machine.
   * Otherwise suggests {@code doctor}.
   */
  private String commandToTry() {
    String wcn = ShellWords.quotedIfNeeded(System.getProperty("wcn.command", "wcn"));
    Path folder = settings.folder().path().toAbsolutePath().normalize();
    Path client = folder.resolve("client.json");
    return Files.exists(client)
        ? wcn
            + " client set greeting hello --config "
            + ShellWords.quotedIfNeeded(client.toString())
        : wcn + " server doctor --dir " + ShellWords.quotedIfNeeded(folder.toString());
  }
}
