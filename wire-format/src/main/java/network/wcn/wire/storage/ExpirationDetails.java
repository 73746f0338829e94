package network.wcn.wire.storage;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Encodes the {@linkplain Expiration#detail details} of a message's expirations in a trailer, as
 * one u16 per expiration, in order. A detail adds millisecond precision, or marks a default TTL.
 */
final class ExpirationDetails {
  private ExpirationDetails() {}

  static void write(PostcardWriter out, Operation operation) {
    switch (operation) {
      case Operation.Set set -> write(out, List.of(set.expiration()));
      case Operation.SetExp change -> write(out, List.of(change.expiration()));
      case Operation.CompareAndSet request -> write(out, request.write());
      case Operation unused -> {}
    }
  }

  static void write(PostcardWriter out, Answer answer) {
    switch (answer) {
      case Answer.Found(var found) ->
          found.ifPresent(record -> write(out, List.of(record.expiration())));
      case Answer.Expires(var found) ->
          found.ifPresent(expiration -> write(out, List.of(expiration)));
      case Answer.Page(var page) ->
          write(out, page.entries().stream().map(entry -> entry.record().expiration()).toList());
      case Answer unused -> {}
    }
  }

  private static void write(PostcardWriter out, List<Expiration> expirations) {
    for (Expiration any : expirations) {
      if (any.detail() != 0) {
        Trailer.EXPIRATION_DETAILS.write(
            out, Optional.of(expirations), (to, all) -> all.forEach(each -> to.u16(each.detail())));
        return;
      }
    }
  }

  static Operation read(PostcardReader in, Operation plain) {
    if (plain.namespace().isVerified()) {
      // Ignore the details, because signatures cover only the expiration's whole seconds.
      return plain;
    }
    return Trailer.EXPIRATION_DETAILS
        .<Operation>read(
            in,
            body ->
                switch (plain) {
                  case Operation.Write write -> withDetail(body, write);
                  case Operation.Conditional(var write, var condition, long id) ->
                      new Operation.Conditional(withDetail(body, write), condition, id);
                  case Operation unused -> plain;
                })
        .orElse(plain);
  }

  static Answer read(PostcardReader in, Answer plain) {
    return Trailer.EXPIRATION_DETAILS
        .<Answer>read(
            in,
            body ->
                switch (plain) {
                  case Answer.Found(var found) ->
                      new Answer.Found(found.map(record -> withDetail(body, record)));
                  case Answer.Expires(var found) ->
                      new Answer.Expires(found.map(second -> second.withDetail(body.u16())));
                  case Answer.Page(var page) ->
                      new Answer.Page(
                          new MapPage(
                              page.entries().stream()
                                  .map(entry ->
                                      new MapEntry(entry.field(), withDetail(body, entry.record())))
                                  .toList(),
                              page.hasNext()));
                  case Answer unused -> plain;
                })
        .orElse(plain);
  }

  private static Operation.Write withDetail(PostcardReader in, Operation.Write write) {
    return switch (write) {
      case Operation.Set(var key, var value, var second, var version) ->
          new Operation.Set(key, value, second.withDetail(in.u16()), version);
      case Operation.SetExp(var key, var second, var version) ->
          new Operation.SetExp(key, second.withDetail(in.u16()), version);
      case Operation.Del unused -> write;
    };
  }

  private static LiveRecord withDetail(PostcardReader in, LiveRecord record) {
    return new LiveRecord(
        record.value(), record.expiration().withDetail(in.u16()), record.version());
  }
}
