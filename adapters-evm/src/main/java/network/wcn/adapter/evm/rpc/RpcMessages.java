package network.wcn.adapter.evm.rpc;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import network.wcn.port.cluster.ChainException;
import network.wcn.wire.MalformedMessageException;
import org.web3j.protocol.ObjectMapperFactory;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.Response;
import org.web3j.protocol.core.methods.response.VoidResponse;

/** Converts between web3j's requests and responses and the JSON that servers exchange. */
public final class RpcMessages {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_PRINTED_LENGTH = 200;

  private RpcMessages() {}

  /** Returns a request whose answer is read as plain JSON. */
  public static Request<?, ?> request(String method, List<?> parameters) {
    return new Request<>(method, parameters, null, VoidResponse.class);
  }

  static String encode(Request<?, ?> request) {
    try {
      return JSON.writeValueAsString(request);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(
          "parameters of " + request.getMethod() + " are not valid JSON", e);
    }
  }

  /**
   * Reads one message.
   *
   * @throws ChainException if {@code text} is not a JSON object
   */
  public static JsonNode parse(String text, ProviderUrl from) {
    try {
      JsonNode message = JSON.readTree(text);
      if (message.isObject()) {
        return message;
      }
    } catch (JsonProcessingException _) {
      // The message below says what came instead.
    }
    throw new ChainException(
        "expected a JSON-RPC message of %s, got \"%s\"".formatted(from, printable(text, from)));
  }

  /**
   * Returns {@code answer} if it has a result.
   *
   * @throws JsonRpcException if it is an error instead
   * @throws ChainException if it is neither
   */
  public static JsonNode requireResult(JsonNode answer, ProviderUrl from) {
    JsonNode error = answer.path("error");
    if (error.isObject()) {
      throw RpcErrors.read(error, from);
    }
    if (!answer.has("result")) {
      throw new ChainException(
          "expected a result or an error of %s, got \"%s\""
              .formatted(from, printable(answer.toString(), from)));
    }
    return answer;
  }

  /**
   * Returns {@code answer} as web3j's response of this type.
   *
   * @throws MalformedMessageException if it has another form
   */
  public static <R extends Response<?>> R decode(JsonNode answer, Class<R> type) {
    try {
      // web3j's types need its own mapper, whose Jackson has another major version than ours.
      return ObjectMapperFactory.getObjectMapper().readValue(answer.toString(), type);
    } catch (Exception _) {
      // The cause would quote the answer, which may repeat a secret.
      throw new MalformedMessageException("the result is not of type " + type.getSimpleName());
    }
  }

  /** Returns a provider's text, shortened and without the secrets of its URL. */
  static String printable(String text, ProviderUrl from) {
    String redacted = from.redact(text);
    return redacted.length() <= MAX_PRINTED_LENGTH
        ? redacted
        : redacted.substring(0, MAX_PRINTED_LENGTH) + "...";
  }
}
