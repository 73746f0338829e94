package network.wcn.app.oracle.service;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.AuthMethod;
import network.wcn.domain.api.DirectMethod;
import network.wcn.domain.auth.TokenClaims;
import network.wcn.domain.auth.TokenRequest;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.identity.Nonce;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.AuthJson;
import network.wcn.wire.storage.DirectCodec;
import network.wcn.wire.storage.Welcome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the private namespace of {@code owner} on the direct links of the oracle {@code self}. */
record NamespaceTokens(PeerId self, SecretKey owner) {
  private static final Logger log = LoggerFactory.getLogger(NamespaceTokens.class);

  /**
   * Gets a token from a node, and presents it there. After a failure, the link keeps its earlier
   * token.
   */
  void renew(RpcLink auth, RpcLink direct, Deadline deadline) {
    try {
      Bytes hello = DirectCodec.encodeHello(Optional.of(requestToken(auth, deadline)));
      Welcome _ =
          valueOf(
              DirectCodec.decodeWelcome(direct.callAndWait(DirectMethod.HELLO, hello, deadline)));
    } catch (LinkException | MalformedMessageException e) {
      log.atInfo()
          .addKeyValue("node", direct.target().peer())
          .addKeyValue("reason", e.getMessage())
          .log("A node did not open the private namespace for audits");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private String requestToken(RpcLink auth, Deadline deadline) throws InterruptedException {
    Nonce nonce =
        valueOf(
            AuthJson.NONCE.decode(
                auth.callAndWait(AuthMethod.CREATE_NONCE, Bytes.utf8("{}"), deadline)));
    Bytes request =
        AuthJson.TOKEN_REQUEST.encode(
            new TokenRequest(
                TokenClaims.STORAGE, Optional.empty(), List.of(nonce.prove(owner, self))));
    return valueOf(
            AuthJson.TOKEN.decode(auth.callAndWait(AuthMethod.CREATE_TOKEN, request, deadline)))
        .text();
  }

  private static <T> T valueOf(ApiResult<T> result) {
    return switch (result) {
      case ApiResult.Ok<T>(T value) -> value;
      case ApiResult.Err<T>(var error) ->
          throw new LinkException(
              LinkException.Kind.REJECTED, error.message().orElse("no reason given"));
    };
  }
}
