package network.wcn.domain.replication.reads;

import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.record.HeaderTtl;
import network.wcn.domain.record.RecordVersion;

/**
 * Applies the TTL in a map's header to the answer of a plain read, which has stored expirations.
 */
public final class FieldAnswers {
  private FieldAnswers() {}

  /**
   * Returns what the client gets.
   *
   * @param hasExpired whether the TTL has passed. Pages and counts then lack its fields already
   * @param valueVersion for a read of one field, the version of its value
   */
  public static Answer under(
      HeaderTtl ttl, boolean hasExpired, RecordVersion valueVersion, Answer stored) {
    boolean isHidden = hasExpired && !valueVersion.isAfter(ttl.covers());
    return switch (stored) {
      case Answer.Found(var record) ->
          new Answer.Found(
              record.filter(unused -> !isHidden).map(live -> under(ttl, valueVersion, live)));
      case Answer.Expires(var expiration) ->
          new Answer.Expires(
              expiration.filter(unused -> !isHidden).map(own -> ttl.effective(valueVersion, own)));
      case Answer.Page(var page) ->
          new Answer.Page(
              new MapPage(
                  page.entries().stream()
                      .map(entry ->
                          new MapEntry(
                              entry.field(), under(ttl, entry.record().version(), entry.record())))
                      .toList(),
                  page.hasNext()));
      default -> stored;
    };
  }

  private static LiveRecord under(HeaderTtl ttl, RecordVersion version, LiveRecord field) {
    return new LiveRecord(
        field.value(), ttl.effective(version, field.expiration()), field.version());
  }
}
