package network.wcn.adapter.evm.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.wcn.port.cluster.ChainException;
import org.web3j.protocol.core.Request;

/** Calls a provider of the blockchain, or a remote signer, by JSON-RPC over HTTP. */
public final class HttpRpc implements JsonRpc {
  private final ProviderUrl url;
  private final Duration timeout;
  private final HttpClient http;

  /** Prepares to call without a proxy. */
  public HttpRpc(URI url, Duration timeout) {
    this(new ProviderUrl(url, ProxyVariables.NONE), timeout);
  }

  /** Prepares a client that waits at most {@code timeout} for each reply. */
  public HttpRpc(ProviderUrl url, Duration timeout) {
    this.url = url;
    this.timeout = timeout;
    this.http = url.newClient(timeout);
  }

  @Override
  public JsonNode send(Request<?, ?> request) {
    HttpRequest.Builder post =
        HttpRequest.newBuilder(url.target())
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(RpcMessages.encode(request)));
    url.headers().forEach(post::header);
    HttpResponse<String> response = exchangeOrRepeat(post.build(), request.getMethod());
    // Some providers answer JSON-RPC errors with status 400 or 500.
    String body = response.body() == null ? "" : response.body();
    if (HttpStatus.isRefusal(response)
        || (response.statusCode() != HttpURLConnection.HTTP_OK && !body.startsWith("{"))) {
      throw HttpStatus.failure(response, url, request.getMethod());
    }
    return RpcMessages.requireResult(RpcMessages.parse(body, url), url);
  }

  /**
   * Repeats a request once if its connection breaks, which the JDK never does for a POST. A
   * transaction is left to its sender, who must know that it may have arrived.
   */
  private HttpResponse<String> exchangeOrRepeat(HttpRequest request, String method) {
    try {
      return exchange(request, method);
    } catch (ChainException e) {
      if (!isBrokenConnection(e) || method.equals("eth_sendRawTransaction")) {
        throw e;
      }
      return exchange(request, method);
    }
  }

  private static boolean isBrokenConnection(ChainException failure) {
    return failure.getCause() instanceof ExecutionException failed
        && failed.getCause() instanceof IOException cause
        && !(cause instanceof HttpTimeoutException || cause instanceof ConnectException);
  }

  private HttpResponse<String> exchange(HttpRequest request, String method) {
    CompletableFuture<HttpResponse<String>> answer =
        http.sendAsync(
            request,
            HttpResponse.BodyHandlers.limiting(
                HttpResponse.BodyHandlers.ofString(), MAX_ANSWER_BYTES));
    try {
      // A request's own timeout does not limit the time for the body.
      return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw RpcErrors.noAnswer(url, method, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ChainException("interrupted while " + url + " was asked for " + method, e);
    } finally {
      answer.cancel(true);
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
