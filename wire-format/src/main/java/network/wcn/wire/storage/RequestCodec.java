package network.wcn.wire.storage;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.RequestTrailer.Scope;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/** Encodes and decodes requests to read or write records, and the trailers that our nodes add. */
final class RequestCodec {
  private static final int READ = 0;
  private static final int REPAIR = 1;
  private static final int BALLOT = 2;
  private static final int LONG_LIFETIME = 3;

  /**
   * The trailer kind of a key's ballot. One of the operations in {@link ExtensionCodec} has the
   * same number. That is unambiguous, because a key's ballot only ever follows such an operation.
   */
  private static final int KEY_BALLOT = 4;

  /** Follows an operation too, as {@link #KEY_BALLOT} does. */
  private static final int FIELD_SCAN = 5;

  /** The index of a detail is its number on the wire. */
  private static final List<Detail> DETAILS = List.of(Detail.FULL, Detail.HEADERS, Detail.DIGEST);

  /** The index of a scope is its number on the wire. The first scope is encoded by omitting it. */
  private static final List<Scope> SCOPES =
      List.of(Scope.ALL, Scope.LIVE, Scope.COUNT, Scope.RETAINED);

  private RequestCodec() {}

  static void write(PostcardWriter out, Operation operation) {
    out.fixed(operation.namespace().operator().address());
    out.u8(operation.namespace().index());
    out.bytes(operation.key());
    if (operation instanceof Operation.OfRecord single
        && single.recordKey() instanceof RecordKey.Field field) {
      out.bytes(field.field());
    }
    switch (operation) {
      case Operation.RecordRead unused -> {}
      case Operation.HCard unused -> {}
      case Operation.Extension unused -> {}
      case Operation.Set set -> {
        out.bytes(set.value());
        write(out, set.expiration(), set.version());
      }
      case Operation.Del del -> out.u64(del.version().micros());
      case Operation.SetExp setExp -> write(out, setExp.expiration(), setExp.version());
      case Operation.HScan hscan -> {
        out.u32(hscan.count());
        out.option(hscan.cursor(), PostcardWriter::bytes);
      }
    }
  }

  private static void write(PostcardWriter out, Expiration expiration, RecordVersion version) {
    out.u64(expiration.unixSeconds());
    out.u64(version.micros());
  }

  static Operation read(RpcMethod method, PostcardReader in) {
    Namespace namespace = new Namespace(new OperatorId(in.fixed(OperatorId.SIZE_BYTES)), in.u8());
    MapKey map = new MapKey(namespace, in.bytes());
    // The IDs are those of network.wcn.domain.api.StorageMethod: 0 to 4 are for single
    // records, and 5 to 9 are the same operations for fields of maps.
    boolean isOfField = method.id() >= 5 && method.id() < 10;
    RecordKey key =
        isOfField ? map.field(in.bytes()) : new RecordKey.Single(map.namespace(), map.key());
    return switch (method.id()) {
      case 0, 5 -> new Operation.Get(key);
      case 1, 6 -> {
        LiveRecord record = RecordCodec.readRecord(in);
        yield new Operation.Set(key, record.value(), record.expiration(), record.version());
      }
      case 2, 7 -> new Operation.Del(key, RecordCodec.readVersion(in));
      case 3, 8 ->
          new Operation.SetExp(key, RecordCodec.readExpiration(in), RecordCodec.readVersion(in));
      case 4, 9 -> new Operation.GetExp(key);
      case 10 -> new Operation.HCard(map);
      case 11 -> new Operation.HScan(map, in.u32(), in.option(PostcardReader::bytes));
      default -> throw notAnOperation(method);
    };
  }

  static IllegalArgumentException notAnOperation(RpcMethod method) {
    return new IllegalArgumentException(
        "expected one of the twelve operations, got call " + method.id() + " " + method.name());
  }

  static void writeTrailer(PostcardWriter out, RequestTrailer trailer) {
    switch (trailer) {
      case RequestTrailer.Read(var detail, long nowUnixSeconds, var scope) -> {
        out.variant(READ);
        out.variant(DETAILS.indexOf(detail));
        out.u64(nowUnixSeconds);
        if (scope != Scope.ALL) {
          out.u8(SCOPES.indexOf(scope));
        }
      }
      case RequestTrailer.Ballot(var number, var log) -> {
        out.variant(BALLOT);
        out.u64(number.micros());
        out.option(log, PostcardWriter::bytes);
      }
      case RequestTrailer.KeyBallot(
              var number,
              var detail,
              long millis,
              var log,
              boolean isChosen) -> {
        out.variant(KEY_BALLOT);
        out.u64(number.micros());
        out.variant(DETAILS.indexOf(detail));
        out.u64(millis);
        out.option(log, PostcardWriter::bytes);
        out.bool(isChosen);
      }
      case RequestTrailer.FieldScan scan -> {
        out.variant(FIELD_SCAN);
        KeyCodec.writeScan(out, scan);
      }
      case RequestTrailer.LongLifetime unused -> out.variant(LONG_LIFETIME);
      case RequestTrailer.Repair(var header) -> {
        out.variant(REPAIR);
        RecordCodec.writeHeader(out, header);
      }
    }
  }

  /** Decodes a trailer's body, and returns {@code plain} combined with it. */
  static StorageRequest readTrailer(PostcardReader in, StorageRequest plain) {
    int kind = in.variant(ExtensionCodec.UPDATE_KEY + 1);
    if (kind <= LONG_LIFETIME) {
      return new StorageRequest(
          plain.operation(), plain.keyspaceVersion(), Optional.of(readTrailer(in, kind)));
    }
    return plain.operation() instanceof Operation.GetExp(RecordKey key)
        ? new StorageRequest(
            ExtensionCodec.readOperation(in, kind, key),
            plain.keyspaceVersion(),
            in.option(rest -> readTrailer(rest, rest.variant(FIELD_SCAN + 1))))
        : plain;
  }

  private static RequestTrailer readTrailer(PostcardReader in, int kind) {
    return switch (kind) {
      case READ ->
          new RequestTrailer.Read(DETAILS.get(in.variant(DETAILS.size())), in.u64(), readScope(in));
      case KEY_BALLOT ->
          new RequestTrailer.KeyBallot(
              RecordCodec.readVersion(in),
              DETAILS.get(in.variant(DETAILS.size())),
              in.u64(),
              in.option(PostcardReader::bytes),
              in.bool());
      case FIELD_SCAN -> KeyCodec.readScan(in);
      case LONG_LIFETIME -> new RequestTrailer.LongLifetime();
      case REPAIR -> new RequestTrailer.Repair(RecordCodec.readHeader(in));
      default ->
          new RequestTrailer.Ballot(RecordCodec.readVersion(in), in.option(PostcardReader::bytes));
    };
  }

  /** Reads the scope. A missing or unknown scope means {@link Scope#ALL}. */
  private static Scope readScope(PostcardReader in) {
    int number = in.remaining() == 0 ? 0 : in.u8();
    return number < SCOPES.size() ? SCOPES.get(number) : Scope.ALL;
  }
}
