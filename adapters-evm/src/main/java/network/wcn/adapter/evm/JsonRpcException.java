package network.wcn.adapter.evm;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import network.wcn.domain.Bytes;

/**
 * Thrown when a provider answers with an error. Providers agree on few error codes, so most kinds
 * are told apart by their words.
 */
final class JsonRpcException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int EXECUTION_REVERTED = 3;
  private static final int TOO_MANY_REQUESTS = 429;

  private static final List<String> NONCE_IN_USE =
      List.of("already known", "already imported", "known transaction", "nonce", "underpriced");
  private static final List<String> INVALID_TRANSACTION =
      List.of(
          "insufficient funds",
          "fee cap",
          "max fee per gas",
          "intrinsic gas",
          "gas limit",
          "gas required exceeds",
          "oversized data",
          "invalid sender",
          "invalid chain id");
  private static final List<String> RATE_LIMIT =
      List.of("rate limit", "too many requests", "request count", "request rate", "compute units");
  private static final List<String> UNKNOWN_BLOCK =
      List.of(
          "header not found",
          "unknown block",
          "block not found",
          "blockoutofrange",
          "block is out of range",
          "beyond current head");
  private static final List<String> RANGE_TOO_LARGE =
      List.of("range", "more than", "too large", "too many", "response size", "max results");

  private final int code;
  private final transient Optional<Bytes> data;
  private final Duration retryAfter;

  /**
   * Holds a provider's error.
   *
   * @param code by the provider's own choice, mostly negative
   * @param data the revert data, if the error has such a part
   */
  JsonRpcException(int code, String message, Optional<Bytes> data) {
    this(code, message + " (code " + code + ")", data, Duration.ZERO);
  }

  private JsonRpcException(int code, String message, Optional<Bytes> data, Duration retryAfter) {
    super(message);
    this.code = code;
    this.data = data;
    this.retryAfter = retryAfter;
  }

  /** Returns the error of a provider that wants no request for {@code retryAfter}. */
  static JsonRpcException rateLimit(String message, Duration retryAfter) {
    return new JsonRpcException(TOO_MANY_REQUESTS, message, Optional.empty(), retryAfter);
  }

  /** Returns whether it is the contract, and not the provider, that refuses. */
  boolean isRevert() {
    return code == EXECUTION_REVERTED || data.isPresent() || saysAny(List.of("execution reverted"));
  }

  /** Returns whether this transaction, or another one of the account, has the nonce already. */
  boolean isNonceInUse() {
    return saysAny(NONCE_IN_USE);
  }

  /** Returns whether the transaction is at fault, so that every provider would refuse it. */
  boolean isInvalidTransaction() {
    return saysAny(INVALID_TRANSACTION);
  }

  boolean isRateLimit() {
    return code == TOO_MANY_REQUESTS || saysAny(RATE_LIMIT);
  }

  /** Returns whether the provider has not reached the block that the request names. */
  boolean isUnknownBlock() {
    return saysAny(UNKNOWN_BLOCK);
  }

  /** Returns whether a search of logs should cover fewer blocks. */
  boolean isRangeTooLarge() {
    return saysAny(RANGE_TOO_LARGE) && !isRateLimit() && !isUnknownBlock();
  }

  /** Returns how long the provider wants no request; zero if it does not say. */
  Duration retryAfter() {
    return retryAfter;
  }

  /** Returns the data of the revert; empty if there is none. */
  Bytes revertData() {
    return data.orElse(Bytes.empty());
  }

  private boolean saysAny(List<String> words) {
    String message = String.valueOf(getMessage()).toLowerCase(Locale.ROOT);
    return words.stream().anyMatch(message::contains);
  }
}
