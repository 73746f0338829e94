package network.wcn.gateway.resp;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;

/** The answer to a request, in any {@link Version}. */
public sealed interface Reply {
  Reply OK = new Status("OK");

  /** One line that is no error. */
  record Status(String text) implements Reply {}

  /** An error, whose first word is its code. */
  record Failure(String text) implements Reply {}

  /** A signed integer. */
  record Int(long value) implements Reply {}

  /** Any bytes. */
  record Bulk(Bytes value) implements Reply {}

  /** Lines for people, which a client prints as they are. */
  record Verbatim(String text) implements Reply {}

  /** No value. */
  enum Nil implements Reply {
    INSTANCE,
    /** Instead of an array, which RESP2 writes differently. */
    OF_ARRAY
  }

  /** Replies in order. */
  record Array(List<Reply> elements) implements Reply {}

  /** A map: names and values in turn. */
  record Pairs(List<Reply> namesAndValues) implements Reply {}

  static Reply of(long value) {
    return new Int(value);
  }

  /** Returns 1 or 0. */
  static Reply of(boolean isTrue) {
    return new Int(isTrue ? 1 : 0);
  }

  static Reply of(String text) {
    return new Bulk(Bytes.utf8(text));
  }

  static Reply of(Bytes value) {
    return new Bulk(value);
  }

  static Reply orNil(Optional<Bytes> value) {
    return value.map(Reply::of).orElse(Nil.INSTANCE);
  }

  static Reply array(Reply... elements) {
    return new Array(List.of(elements));
  }
}
