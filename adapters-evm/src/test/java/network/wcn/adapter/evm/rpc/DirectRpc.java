package network.wcn.adapter.evm.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import network.wcn.anvil.JsonPost;
import org.web3j.protocol.core.Request;

/**
 * Lets a test prepare and inspect its chain. {@link HttpRpc} may lose a reply, and relies on its
 * caller to repeat the request. A test cannot, because it would mine a block twice.
 */
public final class DirectRpc implements JsonRpc {
  private final ProviderUrl url;

  public DirectRpc(URI url) {
    this.url = new ProviderUrl(url, ProxyVariables.NONE);
  }

  @Override
  public JsonNode send(Request<?, ?> request) {
    try {
      String reply = JsonPost.send(url.target(), RpcMessages.encode(request));
      return RpcMessages.requireResult(RpcMessages.parse(reply, url), url);
    } catch (IOException e) {
      throw new UncheckedIOException(url + " does not answer " + request.getMethod(), e);
    }
  }

  @Override
  public void close() {}
}
