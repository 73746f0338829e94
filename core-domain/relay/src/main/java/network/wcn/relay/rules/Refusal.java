package network.wcn.relay.rules;

/** The kinds of errors that a client gets, with the protocol's code and name for each. */
public enum Refusal {
  SERIALIZATION(-32600, "Serialization"),
  INVALID_VERSION(-32600, "InvalidJsonRpcVersion"),
  INVALID_REQUEST_ID(-32600, "InvalidRequestId"),
  INVALID_METHOD(-32600, "InvalidMethod"),
  INVALID_PARAMS(-32600, "InvalidParams"),
  INVALID_TOPIC(-32600, "InvalidTopic"),
  PAYLOAD_SIZE(-32600, "PayloadSizeExceeded"),
  BATCH_EMPTY(-32600, "BatchEmpty"),
  BATCH_LIMIT(-32600, "BatchLimitExceeded"),
  TTL_TOO_SHORT(-32000, "TtlTooShort"),
  TTL_TOO_LONG(-32000, "TtlTooLong"),
  MAILBOX_LIMIT(-32000, "MailboxLimitExceeded"),
  SUBSCRIBER_LIMIT(-32000, "SubscriberLimitExceeded"),
  STORAGE(-32603, "StorageError"),
  INTERNAL(-32603, "Unknown"),
  TOO_MANY_REQUESTS(3001, "TooManyRequests");

  private final int code;
  private final String wireName;

  Refusal(int code, String wireName) {
    this.code = code;
    this.wireName = wireName;
  }

  public int code() {
    return code;
  }

  public String wireName() {
    return wireName;
  }

  /** Returns whether the same request may succeed a moment later. */
  public boolean isTransient() {
    return this == STORAGE || this == INTERNAL || this == TOO_MANY_REQUESTS;
  }
}
