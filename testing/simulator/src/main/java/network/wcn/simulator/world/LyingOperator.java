package network.wcn.simulator.world;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import network.wcn.domain.Bytes;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordOrder;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.verified.SignatureCheck;

/**
 * Simulates a Byzantine operator, the "liar". It knows every record that a client has ever sent to
 * any replica. It forges and replays records, hides acknowledged writes, answers each call
 * differently, writes to the other replicas, and reports a wrong time and view. It delays
 * migrations, but not forever.
 */
public final class LyingOperator {
  private static final long DAY_MICROS = 86_400_000_000L;

  public final int slot;
  private final World world;
  private final SplittableRandom random;

  /** What clients have signed, oldest first. */
  private final NavigableMap<RecordKey, List<Operation.Set>> seenWrites =
      new TreeMap<>(RecordOrder.INSTANCE);

  /** The most frequent lie in this run. */
  private final Lie favouriteLie;

  private long withholdsUntilNanos;

  private enum Lie {
    /** Returns the latest record that the liar has seen, which perhaps no other replica has. */
    LATEST,
    REPLAY,
    HIDE,
    FORGE,
    SILENCE,
    REFUSAL
  }

  LyingOperator(World world, SplittableRandom random) {
    this.world = world;
    this.random = random;
    // The liar is usually one of the five initial members.
    this.slot = random.nextInt(random.nextInt(4) == 0 ? world.settings.operators() : 5);
    this.favouriteLie = pickRandom(List.of(Lie.values()));
  }

  private <T> T pickRandom(List<T> candidates) {
    return candidates.get(random.nextInt(candidates.size()));
  }

  private Lie nextLie() {
    return random.nextBoolean() ? favouriteLie : pickRandom(List.of(Lie.values()));
  }

  /** Learns of a write on its way to any replica. */
  public void recordWrite(Operation.Set write) {
    List<Operation.Set> writesOfKey =
        seenWrites.computeIfAbsent(write.recordKey(), _ -> new ArrayList<>());
    if (!writesOfKey.contains(write)) {
      writesOfKey.add(write);
    }
  }

  /** Returns the liar's answer to a client's direct call, or empty if the liar stays silent. */
  public Optional<StorageResponse> answer(Operation operation) {
    Lie lie = nextLie();
    if (lie == Lie.SILENCE) {
      return Optional.empty();
    }
    if (lie == Lie.REFUSAL) {
      return Optional.of(
          StorageResponse.of(
              pickRandom(
                  List.of(
                      Refusal.refilling(),
                      Refusal.invalid("no replica takes this"),
                      Refusal.unauthorized(),
                      Refusal.keyspaceVersionMismatch()))));
    }
    return Optional.of(
        switch (operation) {
          case Operation.HScan scan -> StorageResponse.of(new Answer.Page(page(scan, lie)));
          case Operation.Get get ->
              StorageResponse.of(
                  new Answer.Found(
                      claimedRecord(get.recordKey(), lie).map(LyingOperator::toLiveRecord)));
          default -> SignatureCheck.STORED;
        });
  }

  private static LiveRecord toLiveRecord(Operation.Set write) {
    return new LiveRecord(write.value(), write.expiration(), write.version());
  }

  /**
   * Returns a page that may be short, end too early, or announce more entries without advancing.
   */
  private MapPage page(Operation.HScan scan, Lie lie) {
    List<MapEntry> entries = new ArrayList<>();
    int size = random.nextBoolean() ? scan.count() : random.nextInt(2);
    boolean ignoresCursor = random.nextInt(10) == 0;
    for (RecordKey key : seenWrites.keySet()) {
      if (key instanceof RecordKey.Field field
          && field.map().equals(scan.mapKey())
          && entries.size() < size
          && (ignoresCursor || scan.cursor().stream().allMatch(after -> follows(field, after)))) {
        claimedRecord(key, random.nextInt(4) == 0 ? Lie.HIDE : lie)
            .ifPresent(write -> entries.add(new MapEntry(field.field(), toLiveRecord(write))));
      }
    }
    return new MapPage(entries, random.nextInt(3) == 0);
  }

  private static boolean follows(RecordKey.Field field, Bytes cursor) {
    return FieldOrder.INSTANCE.compare(field.field(), cursor) > 0;
  }

  /** Returns the record that the liar claims to hold under {@code key}. */
  private Optional<Operation.Set> claimedRecord(RecordKey key, Lie lie) {
    List<Operation.Set> known = seenWrites.getOrDefault(key, List.of());
    if (known.isEmpty()) {
      return Optional.empty();
    }
    return switch (lie) {
      case LATEST -> Optional.of(known.getLast());
      case REPLAY -> Optional.of(pickRandom(known));
      case FORGE -> Optional.of(forge(pickRandom(known)));
      case HIDE, SILENCE, REFUSAL -> Optional.empty();
    };
  }

  /** Returns a record for the key of {@code genuine} that its owner has not signed. */
  private Operation.Set forge(Operation.Set genuine) {
    RecordKey key = genuine.recordKey();
    Operation.Set selfSigned =
        SimulatedSignatures.LIAR
            .sign(
                new Operation.Set(
                    key, Bytes.utf8("forged"), genuine.expiration(), winningVersion()))
            .toWrite();
    return switch (random.nextInt(4)) {
      case 0 -> selfSigned;
      // A genuine value under a newer version.
      case 1 ->
          new Operation.Set(key, genuine.value(), selfSigned.expiration(), selfSigned.version());
      // The latest genuine record of a random key.
      case 2 -> {
        Operation.Set other = pickRandom(List.copyOf(seenWrites.values())).getLast();
        yield new Operation.Set(key, other.value(), other.expiration(), other.version());
      }
      // A genuine record with one bit flipped.
      default -> {
        byte[] changed = genuine.value().toArray();
        changed[random.nextInt(changed.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        yield new Operation.Set(key, Bytes.wrap(changed), genuine.expiration(), genuine.version());
      }
    };
  }

  /** Returns a version that beats those of clients, and that replicas accept. */
  private RecordVersion winningVersion() {
    return new RecordVersion(world.clocks.unixNanos() / 1_000 + random.nextLong(100_000_000));
  }

  /** Replaces the contents of the liar's database, which other nodes copy and compare. */
  public void tamperWithDatabase() {
    SimulatedStore store = world.operator(slot).database.store;
    store.delete(/* filter= */ _ -> true);
    Lie lie = nextLie();
    for (RecordKey key : seenWrites.keySet()) {
      claimedRecord(key, lie)
          .flatMap(Operation.Set::incoming)
          .ifPresent(fake -> store.write(key, fake));
    }
    store.sync();
  }

  /** Writes to the other replicas now and then for {@code lengthNanos}, as any node may. */
  public void workFor(long lengthNanos) {
    for (int times = random.nextInt(20); times > 0; times--) {
      world.after(random.nextLong(lengthNanos), this::writeToOthers);
    }
  }

  /**
   * Reports no migration as complete for {@code lengthNanos}, so that clients write after the
   * shards were copied.
   */
  public void delayMigrationsFor(long lengthNanos) {
    withholdsUntilNanos = world.nowNanos() + lengthNanos;
  }

  /**
   * Returns whether {@code reporter} is the liar, and currently withholds its report of a completed
   * migration.
   */
  boolean withholdsReport(int reporter) {
    return reporter == slot && world.nowNanos() < withholdsUntilNanos;
  }

  private void writeToOthers() {
    if (seenWrites.isEmpty()) {
      return;
    }
    Operation.Set genuine = pickRandom(pickRandom(List.copyOf(seenWrites.values())));
    Expiration past = new Expiration(world.clocks.unixSeconds());
    Operation.Write write =
        switch (random.nextInt(5)) {
          case 0 -> genuine;
          case 1 -> forge(genuine);
          case 2 -> new Operation.Del(genuine.recordKey(), winningVersion());
          case 3 -> new Operation.SetExp(genuine.recordKey(), past, winningVersion());
          default ->
              new Operation.Set(genuine.recordKey(), genuine.value(), past, genuine.version());
        };
    for (SimulatedOperator operator : world.operators) {
      SimulatedNode node = operator.nodes.getFirst();
      long keyspaceVersion = node.view().schedule().effectiveVersion(node.clock.unixNanos());
      node.serve(
          SimulatedChain.peer(slot, 0),
          new StorageRequest(write, OptionalLong.of(keyspaceVersion), Optional.empty()),
          _ -> {});
    }
  }

  /** Returns the time that the liar reports, which is wrong by seconds or by days. */
  public long unixMicros() {
    long range = random.nextBoolean() ? 40 * DAY_MICROS : 100_000_000;
    return world.clocks.unixNanos() / 1_000 + random.nextLong(-range, range);
  }

  /**
   * Returns the view that the liar reports: a newer one, in which every operator has the liar's
   * nodes.
   */
  public ContractView view() {
    ContractView genuine = world.chain.view();
    Bytes ownNodes = genuine.operatorSlots().get(slot).orElseThrow().data();
    return new ContractView(
        genuine.owner(),
        genuine.settings(),
        genuine.operatorSlots().stream()
            .map(entry -> entry.map(operator -> new OperatorEntry(operator.id(), ownNodes)))
            .toList(),
        genuine.keyspaces(),
        genuine.keyspaceVersion(),
        genuine.migration(),
        genuine.maintenance(),
        genuine.version().add(BigInteger.ONE));
  }
}
