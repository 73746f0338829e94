package network.wcn.bench.storage;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.devnet.PackedServers;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.process.ChildProcess;
import network.wcn.wire.identity.SecretKey;

/** Starts a database server in another process, on free ports of this machine. */
public final class DatabaseServer implements AutoCloseable {
  private static final List<String> PORTS = List.of("primary", "secondary", "metrics");
  private static final Pattern SERVING =
      Pattern.compile("\"message\":\"Serving\",\"port\":(\\d+),\"server_name\":\"(\\w+)\"");

  private final SecretKey identity = SecretKey.random();
  private final ChildProcess process;
  private final Map<String, Integer> ports = new HashMap<>();

  /**
   * Starts a database; it serves once {@link #awaitServing} has returned.
   *
   * @param before words that stand before the command
   * @param directory of its records
   * @param variables beside those of identity, ports and directory
   */
  public DatabaseServer(List<String> before, Path directory, Map<String, String> variables)
      throws IOException {
    this(prefixed(before), directory, variables);
  }

  /** Starts a database by {@code command}, with the variables of identity, ports and directory. */
  DatabaseServer(ProcessBuilder command, Path directory, Map<String, String> variables)
      throws IOException {
    Map<String, String> environment = command.environment();
    environment.put("SECRET_KEY", identity.secretText());
    environment.put("PRIMARY_RPC_SERVER_PORT", "0");
    environment.put("SECONDARY_RPC_SERVER_PORT", "0");
    environment.put("METRICS_SERVER_PORT", "0");
    environment.put("ROCKSDB_DIR", directory.toString());
    environment.putAll(variables);
    process = ChildProcess.start(command);
  }

  private static ProcessBuilder prefixed(List<String> before) {
    ProcessBuilder command = ChildProcess.java(network.wcn.app.db.Main.class);
    PackedServers.applyTo(command);
    command.command().addAll(0, before);
    return command;
  }

  /** Starts a database with the defaults and waits until it serves. */
  public static DatabaseServer serving(Path directory) throws IOException, InterruptedException {
    DatabaseServer database = new DatabaseServer(List.of(), directory, Map.of());
    database.awaitServing();
    return database;
  }

  /**
   * Waits until the database serves.
   *
   * @throws IOException if it ends instead; with everything that it said
   */
  public void awaitServing() throws IOException, InterruptedException {
    while (!ports.keySet().containsAll(PORTS)) {
      Matcher serving = process.awaitLine(SERVING);
      ports.put(serving.group(2), Integer.valueOf(serving.group(1)));
    }
    tellThatNothingIsMissing();
  }

  /** Does what nodes do once they have copied all shards: a new database answers no reads. */
  private void tellThatNothingIsMissing() {
    try (RpcTransport transport = QuicLibrary.chosen().open(QuicSettings.of(SecretKey.random()))) {
      MissingShards lost = missing(transport, MissingShards.NONE);
      MissingShards _ = missing(transport, lost.without(ShardSet.ALL));
    }
  }

  private MissingShards missing(RpcTransport transport, MissingShards known) {
    try (FrameStream call =
        Transfer.open(transport, target("secondary"), StorageMethod.MISSING_SHARDS)) {
      call.send(known.toBytes());
      call.finish();
      return MissingShards.fromBytes(call.receive().orElseThrow());
    }
  }

  /** Returns where one of its ports, {@code primary} or {@code secondary}, is. */
  public LinkTarget target(String port) {
    return new LinkTarget(
        identity.peerId(),
        new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.getOrDefault(port, 0)),
        Api.DATABASE);
  }

  /** Returns where its HTTP port answers {@code path}, which begins with a slash. */
  public URI http(String path) {
    return URI.create("http://127.0.0.1:" + ports.getOrDefault("metrics", 0) + path);
  }

  public ChildProcess process() {
    return process;
  }

  @Override
  public void close() {
    process.close();
  }
}
