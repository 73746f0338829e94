package network.wcn.anvil;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import network.wcn.domain.identity.OperatorId;

/**
 * Runs a private EVM blockchain on this machine, for devnets and tests. It is an anvil process.
 *
 * <p>It serves HTTP and WebSocket on one port, mines a block for each transaction, and gives money
 * to the accounts of the mnemonic "test test ... junk", whose keys are public.
 */
public final class Anvil implements AutoCloseable {
  public static final long CHAIN_ID = 31_337;

  private static final Pattern LISTENING = Pattern.compile("Listening on \\S*:(\\d+)");
  private static final Pattern RESULT = Pattern.compile("\"result\":\"?([^\"}]*)");

  /** Matches a timestamp in a saved state. The first match is the time of the newest block. */
  private static final Pattern BLOCK_TIME = Pattern.compile("\"timestamp\":\"(0x\\p{XDigit}+)\"");

  private static final String NEW_BLOCK = "Block Number: ";

  /** 1,000 ether in wei. */
  private static final String FUNDS = "0x3635c9adc5dea00000";

  private final Process process;
  private final int port;
  private final Optional<Path> state;
  private final Semaphore unsavedBlocks = new Semaphore(0);
  private final Thread shutdownHook = new Thread(this::close, "anvil-shutdown");

  private Anvil(Process process, int port, Optional<Path> state) {
    this.process = process;
    this.port = port;
    this.state = state;
  }

  /** Starts a chain on a free port, with more {@code options} of anvil. Its data is not kept. */
  public static Anvil start(Path projectRoot, String... options) {
    return start(projectRoot, 0, Optional.empty(), options);
  }

  /** Starts a chain that continues from the file {@code state}, also after it was killed. */
  public static Anvil start(Path projectRoot, int port, Path state) {
    return start(projectRoot, port, Optional.of(state));
  }

  private static Anvil start(Path projectRoot, int port, Optional<Path> state, String... options) {
    List<String> command =
        new ArrayList<>(
            List.of(
                NpmPackages.anvil(projectRoot).toString(),
                "--port",
                Integer.toString(port),
                "--chain-id",
                Long.toString(CHAIN_ID),
                "--hardfork",
                "prague",
                "--accounts",
                "20"));
    command.addAll(List.of(options));
    try {
      if (state.filter(Files::exists).isPresent()) {
        command.addAll(resuming(state.get()));
      }
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      Anvil chain = new Anvil(process, awaitPort(process), state);
      Runtime.getRuntime().addShutdownHook(chain.shutdownHook);
      // Read the output and save the state on separate threads, because saving calls anvil, which
      // does not answer while its output pipe is full.
      Thread.ofPlatform().daemon().name("anvil-output").start(chain::countBlocks);
      Thread.ofVirtual().name("anvil-state").start(chain::saveBlocks);
      return chain;
    } catch (IOException e) {
      throw new IllegalStateException("anvil cannot be started by " + command, e);
    }
  }

  /**
   * Returns the options that resume from a saved state. They set the time, because anvil would
   * otherwise use the machine's time, which may be before the newest block.
   */
  private static List<String> resuming(Path state) throws IOException {
    Matcher saved = BLOCK_TIME.matcher(Files.readString(state));
    long time =
        Math.max(Instant.now().getEpochSecond(), saved.find() ? Long.decode(saved.group(1)) : 0);
    return List.of("--load-state", state.toString(), "--timestamp", Long.toString(time));
  }

  private static int awaitPort(Process process) throws IOException {
    BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
    StringBuilder printed = new StringBuilder();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      Matcher listening = LISTENING.matcher(line);
      if (listening.find()) {
        return Integer.parseInt(listening.group(1));
      }
      printed.append('\n').append(line);
    }
    throw new IOException(
        "anvil ended with status " + process.onExit().join().exitValue() + ":" + printed);
  }

  private void countBlocks() {
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      output.lines().filter(line -> line.contains(NEW_BLOCK)).forEach(_ -> unsavedBlocks.release());
    } catch (IOException | UncheckedIOException _) {
      // The process was ended, and its pipe closed.
    } finally {
      // Wake saveBlocks() when the process exits, so that it returns.
      var _ = process.onExit().thenRun(unsavedBlocks::release);
    }
  }

  /** Saves the state after each new block. Blocks in quick succession share one save. */
  private void saveBlocks() {
    try {
      while (true) {
        unsavedBlocks.acquireUninterruptibly();
        unsavedBlocks.drainPermits();
        if (!process.isAlive()) {
          return;
        }
        save();
      }
    } catch (IllegalStateException | UncheckedIOException e) {
      process.destroyForcibly(); // Stop the chain, because its further blocks would not be saved.
      throw e;
    }
  }

  /** Atomically replaces the state file, if the chain has one. */
  private synchronized void save() {
    if (state.isEmpty()) {
      return;
    }
    byte[] compressed = HexFormat.of().parseHex(call("anvil_dumpState", "").substring(2));
    Path next = state.get().resolveSibling(state.get().getFileName() + ".next");
    try (GZIPInputStream content = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
      Files.copy(content, next, StandardCopyOption.REPLACE_EXISTING);
      Files.move(next, state.get(), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String call(String method, String parameters) {
    return call(port, method, parameters);
  }

  /** Makes a JSON-RPC call and returns its result, which must not be an object or an array. */
  public static String call(int port, String method, String parameters) {
    String body =
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"%s\",\"params\":[%s]}"
            .formatted(method, parameters);
    try {
      String answer = JsonPost.send(URI.create("http://127.0.0.1:" + port), body);
      Matcher result = RESULT.matcher(answer);
      if (result.find()) {
        return result.group(1);
      }
      throw new IllegalStateException("anvil answers " + method + " with " + answer);
    } catch (IOException e) {
      throw new IllegalStateException("anvil does not answer " + method, e);
    }
  }

  public int port() {
    return port;
  }

  public URI httpUrl() {
    return URI.create("http://127.0.0.1:" + port);
  }

  public URI webSocketUrl() {
    return URI.create("ws://127.0.0.1:" + port);
  }

  /** Returns the process, for tests that stop and continue it. */
  public ProcessHandle process() {
    return process.toHandle();
  }

  /** Gives each account 1,000 ether on the chain at {@code port} of this machine. */
  public static void fund(int port, List<OperatorId> accounts) {
    for (OperatorId account : accounts) {
      call(port, "anvil_setBalance", "\"%s\",\"%s\"".formatted(account, FUNDS));
    }
  }

  /** Moves the clock of the chain at {@code port} ahead to a Unix time, and mines a block. */
  public static void moveTo(int port, long timeSeconds) {
    call(port, "evm_mine", Long.toString(timeSeconds));
  }

  /** Mines a block on the chain at {@code port}, and returns its Unix time. */
  public static long mine(int port) {
    call(port, "evm_mine", "");
    // This code, run as a constructor, returns the block's time.
    String code = "{\"data\":\"0x425f5260205ff3\"},\"latest\"";
    return Long.parseLong(call(port, "eth_call", code).substring(2), 16);
  }

  /** Returns whether the chain at {@code port} of this machine has a contract at this address. */
  public static boolean hasContract(int port, OperatorId address) {
    try {
      return !call(port, "eth_getCode", "\"%s\",\"latest\"".formatted(address)).equals("0x");
    } catch (IllegalStateException _) {
      // There is no chain yet.
      return false;
    }
  }

  /** Saves the state and ends the process. A second call does nothing. */
  @Override
  public void close() {
    try {
      if (process.isAlive()) {
        save();
      }
    } finally {
      Process _ = process.destroyForcibly().onExit().join();
      try {
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
      } catch (IllegalStateException _) {
        // This process is ending, and the hook runs already.
      }
    }
  }
}
