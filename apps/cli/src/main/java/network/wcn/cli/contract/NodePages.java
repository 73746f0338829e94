package network.wcn.cli.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.net.URI;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.http.HttpPage;
import network.wcn.app.base.http.HttpReply;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Asks a node how the network's servers are, because the smart contract does not know. */
public final class NodePages {
  @Option(
      names = "--metrics-url",
      paramLabel = "URL",
      description =
          "Metrics URL of any node, as http://HOST:METRICS_SERVER_PORT. Used to read the"
              + " size and health of databases, and the progress of migrations.")
  private @Nullable URI url;

  private boolean hasAnswered;

  /** Returns a page of the node that is named, a missing one if none is. */
  public JsonNode named(String path) {
    return url == null ? MissingNode.getInstance() : read(url.resolve(path));
  }

  /** Returns a page of that node, or of the first one in the network's file that answers. */
  JsonNode find(String path, ContractOptions network) {
    if (url != null) {
      try {
        JsonNode page = named(path);
        hasAnswered = true;
        return page;
      } catch (CommandException e) {
        if (hasAnswered) {
          return MissingNode.getInstance();
        }
        throw e;
      }
    }
    for (URI port : network.metricsPorts()) {
      try {
        return read(port.resolve(path));
      } catch (CommandException _) {
        // The next one may answer.
      }
    }
    return MissingNode.getInstance();
  }

  /**
   * Returns what the page {@code /status/cluster} says of an operator, a missing node if nothing.
   */
  public static JsonNode operator(JsonNode page, String id) {
    return page.path("operators")
        .valueStream()
        .filter(operator -> operator.path("id").asText().equals(id))
        .findFirst()
        .orElse(MissingNode.getInstance());
  }

  private static JsonNode read(URI page) {
    try {
      HttpReply reply = HttpPage.get(page);
      if (reply.isOk()) {
        return reply.parseJson();
      }
      throw new CommandException(page + " answers with status " + reply.status());
    } catch (IOException | IllegalArgumentException e) {
      throw new CommandException("no metrics at " + page + ": " + e, e);
    }
  }
}
