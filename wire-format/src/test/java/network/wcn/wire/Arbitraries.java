package network.wcn.wire;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.map.DeadFields;
import network.wcn.domain.map.FieldFilter;
import network.wcn.domain.map.HeaderTtl;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredField;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.RequestTrailer;

/** Makes random values for tests, the same ones for the same seed; edge cases come up often. */
public final class Arbitraries {
  private static final int[] EDGE_SIZES = {0, 1, 2, 127, 128, 129, 255, 256, 300};

  private final SplittableRandom random;

  public Arbitraries(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /** Returns 0 to {@code bound} - 1. */
  public int below(int bound) {
    return random.nextInt(bound);
  }

  public boolean coin() {
    return random.nextBoolean();
  }

  /** Returns any 64 bits, small and great numbers alike. */
  public long u64() {
    return random.nextLong() >>> random.nextInt(64);
  }

  public <T> T oneOf(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  public <T> Optional<T> optional(Supplier<T> value) {
    return coin() ? Optional.of(value.get()) : Optional.empty();
  }

  public <T> List<T> list(int longest, Supplier<T> element) {
    return Stream.generate(element).limit(below(longest + 1)).toList();
  }

  public Bytes bytes() {
    return bytes(coin() ? EDGE_SIZES[below(EDGE_SIZES.length)] : below(40));
  }

  public Bytes bytes(int size) {
    byte[] content = new byte[size];
    random.nextBytes(content);
    return Bytes.wrap(content);
  }

  public Namespace namespace() {
    return new Namespace(new OperatorId(bytes(OperatorId.SIZE_BYTES)), below(256));
  }

  public RecordKey.Single single() {
    return new RecordKey.Single(namespace(), bytes());
  }

  public RecordKey recordKey() {
    return coin() ? single() : new RecordKey.Field(namespace(), bytes(), bytes());
  }

  public Expiration expiration() {
    return new Expiration(u64());
  }

  public RecordVersion version() {
    return new RecordVersion(u64());
  }

  public LiveRecord record() {
    return new LiveRecord(bytes(), expiration(), version());
  }

  public MapEntry entry() {
    return new MapEntry(bytes(), record());
  }

  public RecordHeader header() {
    PayloadKind kind = oneOf(List.of(PayloadKind.values()));
    RecordVersion version = new RecordVersion(Math.max(1, u64() >>> 1));
    RecordVersion older = new RecordVersion(1 + random.nextLong(version.micros()));
    RecordVersion payloadVersion = coin() ? version : older;
    return new RecordHeader(
        kind,
        kind == PayloadKind.NONE ? RecordVersion.NONE : payloadVersion,
        expiration(),
        version);
  }

  public StoredRecord storedRecord() {
    RecordHeader header = header();
    return new StoredRecord(header, header.kind() == PayloadKind.VALUE ? bytes() : Bytes.empty());
  }

  public Operation operation() {
    return switch (below(12)) {
      case 0 -> new Operation.Get(new RecordKey.Single(namespace(), bytes()));
      case 1 ->
          new Operation.Set(
              new RecordKey.Single(namespace(), bytes()), bytes(), expiration(), version());
      case 2 -> new Operation.Del(new RecordKey.Single(namespace(), bytes()), version());
      case 3 ->
          new Operation.SetExp(new RecordKey.Single(namespace(), bytes()), expiration(), version());
      case 4 -> new Operation.GetExp(new RecordKey.Single(namespace(), bytes()));
      case 5 -> new Operation.Get(new RecordKey.Field(namespace(), bytes(), bytes()));
      case 6 ->
          new Operation.Set(
              new RecordKey.Field(namespace(), bytes(), bytes()), bytes(), expiration(), version());
      case 7 -> new Operation.Del(new RecordKey.Field(namespace(), bytes(), bytes()), version());
      case 8 ->
          new Operation.SetExp(
              new RecordKey.Field(namespace(), bytes(), bytes()), expiration(), version());
      case 9 -> new Operation.GetExp(new RecordKey.Field(namespace(), bytes(), bytes()));
      case 10 -> new Operation.HCard(new MapKey(namespace(), bytes()));
      default ->
          new Operation.HScan(new MapKey(namespace(), bytes()), (int) u64(), optional(this::bytes));
    };
  }

  /** Returns a record without a payload. */
  public StoredRecord storedHeader() {
    return StoredRecord.of(header());
  }

  public RequestTrailer trailer() {
    RequestTrailer.Detail detail = oneOf(List.of(RequestTrailer.Detail.values()));
    RecordVersion version = header().version();
    return oneOf(
        List.of(
            new RequestTrailer.Read(detail, u64(), oneOf(List.of(RequestTrailer.Scope.values()))),
            new RequestTrailer.Repair(header()),
            new RequestTrailer.Write(coin(), version),
            new RequestTrailer.Page(
                detail, coin(), coin(), coin() ? OptionalLong.of(u64()) : OptionalLong.empty()),
            new RequestTrailer.View(version, detail, u64()),
            new RequestTrailer.Log(
                version, bytes(), oneOf(List.of(RequestTrailer.Log.Stage.values()))),
            new RequestTrailer.Decide(coin()),
            new RequestTrailer.FieldScan(filter(), optional(this::bytes))));
  }

  private FieldFilter filter() {
    return oneOf(
        List.of(
            new FieldFilter.All(),
            new FieldFilter.UpTo(header().version()),
            new FieldFilter.Inherited(
                optional(() -> new HeaderTtl(expiration(), header().version(), coin())), u64()),
            new FieldFilter.ExpiringBefore(u64())));
  }

  /** Returns any metadata but that of a single record. */
  public ReplicaMetadata metadataOfMap() {
    RecordVersion version = header().version();
    DeadFields dead = new DeadFields(u64(), coin() ? Map.of(u64(), u64()) : Map.of());
    List<StoredField> fields = list(4, () -> new StoredField(bytes(4), header()));
    LogStatus status = new LogStatus(version, oneOf(List.of(LogStatus.Holds.values())), u64());
    KeyView view =
        new KeyView(
            optional(this::storedHeader),
            list(3, () -> optional(this::storedHeader)),
            list(3, this::entry),
            oneOf(List.of(KeyView.End.values())),
            dead,
            coin(),
            u64());
    var promise =
        new ReplicaMetadata.Promise(
            status, optional(this::bytes), optional(() -> view), version, version, u64());
    return oneOf(
        List.of(
            new ReplicaMetadata.OfPage(u64(), u64(), optional(this::bytes), dead, fields, u64()),
            new ReplicaMetadata.OfKey(view, status, u64()),
            new ReplicaMetadata.Vote(version, coin(), optional(() -> promise)),
            new ReplicaMetadata.OfFields(
                version, expiration(), fields, coin(), optional(this::bytes))));
  }
}
