package network.wcn.app.network.health;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import network.wcn.app.base.http.HttpPage;
import network.wcn.app.network.plan.Machine;

/**
 * Reads the HTTP pages of machines in the background. A page is missing if its machine does not
 * answer with JSON within the limit.
 */
public record PageReader(Duration limit) {
  /** Twice what the slowest page takes. */
  public static final PageReader DEFAULT = new PageReader(Duration.ofSeconds(10));

  /**
   * Not virtual threads: several that initialise the same classes, as at the start of a command,
   * can block all carrier threads for good.
   */
  public static final Executor THREADS = task -> Thread.ofPlatform().daemon().start(task);

  public CompletableFuture<JsonNode> read(Machine machine, String path) {
    return limited(CompletableFuture.supplyAsync(() -> get(machine, path), THREADS));
  }

  /** Reads a page once {@code first} has come. The limit counts from now. */
  CompletableFuture<JsonNode> readAfter(
      CompletableFuture<JsonNode> first, Machine machine, String path) {
    return limited(
        first.thenApplyAsync(page -> page.isMissingNode() ? page : get(machine, path), THREADS));
  }

  private CompletableFuture<JsonNode> limited(CompletableFuture<JsonNode> page) {
    return page.completeOnTimeout(
        MissingNode.getInstance(), limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  private static JsonNode get(Machine machine, String path) {
    try {
      return HttpPage.get(machine.page(path)).parseJson();
    } catch (IOException _) {
      return MissingNode.getInstance();
    }
  }
}
