package network.wcn.wire.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.client.AttemptFailure;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.instance.DatabaseInstance;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.overload.AdmissionQueue;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.CoordinatorAdmission;
import network.wcn.domain.replication.admission.FutureVersions;
import network.wcn.domain.replication.listing.KeyPages;
import network.wcn.domain.usage.ClientAdmission;
import network.wcn.domain.usage.ClientQuota;
import network.wcn.domain.usage.NamespaceUsage;
import network.wcn.domain.usage.OperationMeter;
import network.wcn.domain.usage.Quotas;
import network.wcn.domain.usage.UsageReport;
import network.wcn.domain.usage.Verdict;
import network.wcn.domain.verified.SignatureCheck;
import org.junit.jupiter.api.Test;

/**
 * Pins the refusals that one process recognizes in the response of another, as release 0.6.0 sends
 * them. The wire has only three codes, so these texts are protocol: after rewording one, processes
 * of two releases would misunderstand each other.
 */
class ReleasedRefusalsTest {
  private static final PeerId CLIENT = new PeerId(Bytes.fromHex("002408011220" + "33".repeat(32)));
  private static final Namespace LIMITED = Namespace.parse("0x" + "11".repeat(20) + "/7");
  private static final ClientQuota QUOTA = new ClientQuota("shop", CLIENT, LIMITED, 1_000, 1);

  /** Returns a response with error code 0 and {@code text}. */
  private static Bytes internal(String text) {
    Bytes utf8 = Bytes.utf8(text);
    int size = utf8.size();
    Bytes varint =
        size < 128 ? Bytes.of((byte) size) : Bytes.of((byte) (size | 128), (byte) (size >> 7));
    return Bytes.fromHex("010001").concat(varint).concat(utf8);
  }

  private static Refusal received(Bytes response) {
    return ((StorageResponse.Refused) StorageCodec.decodeResponse(StorageMethod.SET, response))
        .refusal();
  }

  private static void assertSentAs(Bytes response, Refusal refusal) {
    assertEquals(refusal, received(response));
    assertEquals(response, StorageCodec.encodeResponse(StorageResponse.of(refusal)));
  }

  private static void assertInternal(String text, Refusal refusal) {
    assertEquals(Refusal.Code.INTERNAL, refusal.code());
    assertEquals(Optional.of(text), refusal.message());
    assertSentAs(internal(text), refusal);
  }

  private static List<String> traitsOf(Bytes response) {
    Refusal refusal = received(response);
    return Stream.of(
            refusal.isNetwork() ? "network" : "",
            refusal.isInvalid() ? "invalid" : "",
            refusal.isThrottled() ? "throttled" : "",
            refusal.hasUnknownOutcome() ? "unknown outcome" : "",
            refusal.isRetryable() ? "retryable" : "")
        .filter(trait -> !trait.isEmpty())
        .toList();
  }

  private static Refusal storageRefusal(Namespace namespace) {
    var write =
        new Operation.Set(
            new RecordKey.Single(namespace, Bytes.utf8("key")),
            Bytes.utf8("value"),
            new Expiration(1_800_003_600),
            new RecordVersion(1_800_000_000_000_000L));
    var usage = new UsageReport(1, 0, Map.of(LIMITED, NamespaceUsage.stored(3, 1_200)));
    var admission = new ClientAdmission(new Quotas(List.of(QUOTA)), usage);
    var read = (Verdict.ReadFirst) admission.checkQuota(CLIENT, write);
    return ((Verdict.Refuse) read.next().apply(new Answer.Found(Optional.empty()))).refusal();
  }

  /** A client opens its namespace again only if the first has no message. */
  @Test
  void refusalsWithoutAMessage() {
    assertSentAs(Bytes.fromHex("010100"), Refusal.unauthorized());
    assertSentAs(Bytes.fromHex("010200"), Refusal.keyspaceVersionMismatch());
    assertSentAs(Bytes.fromHex("010000"), Refusal.internal());
  }

  /** A node compares the bytes of the whole response. */
  @Test
  void aDatabaseThatHasRestarted() {
    assertInternal("NETWORK: the database has restarted", DatabaseInstance.OTHER_RUN);
  }

  @Test
  void aNodeThatItsDatabaseHasNotAccepted() {
    assertInternal("NETWORK: the database has not accepted this node", Replica.NOT_READY);
  }

  /** Reads, listings, migrations and switches tell it from a failure. */
  @Test
  void aReplicaThatLacksTheShard() {
    assertInternal("NETWORK: refilling", Refusal.refilling());
  }

  /** Since 0.9.0. The coordinator then sends the whole record. */
  @Test
  void aReplicaThatLacksTheValueOfARenewal() {
    assertInternal("NETWORK: the replica has missed the value", Refusal.Kind.LACKS_VALUE.refusal());
  }

  /** After any other refusal of a local decision, the outcome is unknown. */
  @Test
  void aDeclinedLocalDecision() {
    assertInternal("INVALID: this is a request for a coordinator", Refusal.Kind.DECLINED.refusal());
  }

  /** It makes the coordinator overwrite the record with a ballot. */
  @Test
  void aVersionInTheFuture() {
    assertInternal(
        "the record has a version in the future, because it was written while a clock was ahead",
        FutureVersions.REFUSAL);
  }

  /** A coordinator passes it on at once, without waiting for a majority. */
  @Test
  void aListingThatIsTooLarge() {
    assertInternal(
        "INVALID: the keys of one shard are too large to be listed together; give a longer prefix",
        KeyPages.TOO_LARGE);
  }

  @Test
  void aFullDisk() {
    assertInternal(
        "the database's disk is full; delete records or add disk space", Refusal.diskFull());
  }

  /** A client that settles a write searches the message of its exception for the text above. */
  @Test
  void aFullDiskIsNamedInTheFailureOfAnAttempt() {
    String text = "the database's disk is full; delete records or add disk space";

    assertInternal("UNKNOWN: " + text, Refusal.diskFull().withUnknownOutcome());
    for (String sent : List.of(text, "UNKNOWN: " + text)) {
      assertTrue(new AttemptFailure.Refused(received(internal(sent))).toString().contains(text));
    }
  }

  /** A coordinator passes a refusal on only if a majority of the replicas use the same words. */
  @Test
  void refusalsThatReplicasMustAgreeOn() {
    assertInternal(
        "NETWORK: a new network takes writes when all of its databases have found each other",
        Refusal.newNetwork());
    assertInternal(
        "NETWORK: low on memory: too many large values are in flight; try again later",
        Refusal.lowMemory());
    assertInternal("NETWORK: no route to the replica", Refusal.noRoute());
    assertInternal(
        "NETWORK: overloaded: the operation was not started; try again later",
        AdmissionQueue.OVERLOADED);
  }

  @Test
  void verifiedNamespaces() {
    assertInternal(
        "INVALID: a record of a verified namespace needs its owner's signature",
        SignatureCheck.NOT_SIGNED);
    assertInternal(
        "INVALID: a verified namespace has no conditional writes and no listing: they trust every replica",
        CoordinatorAdmission.NOT_VERIFIABLE);
  }

  @Test
  void aStorageQuota() {
    assertInternal(
        "INVALID: storage quota exceeded: shop stores 1200 of 1000 bytes; delete records, or ask the network's owner to raise the quota",
        storageRefusal(LIMITED));
    assertInternal(
        "INVALID: shop has a storage quota, so it cannot write to a namespace without one",
        storageRefusal(Namespace.SHARED));
  }

  @Test
  void aRateLimit() {
    OperationMeter meter = new OperationMeter(0);

    assertFalse(meter.throttle(QUOTA, OperationMeter.OPERATION_COST, 0, 0).isPresent());
    assertInternal(
        "THROTTLED: rate limit exceeded: shop may run 1 operations per second; slow down, or ask the network's owner to raise the limit",
        meter.throttle(QUOTA, OperationMeter.OPERATION_COST, 0, 0).orElseThrow());
  }

  @Test
  void prefixesAreSent() {
    assertInternal("NETWORK: why", Refusal.network("why"));
    assertInternal("INVALID: why", Refusal.invalid("why"));
    assertInternal("THROTTLED: why", Refusal.throttled("why"));
    assertInternal("UNKNOWN: NETWORK: why", Refusal.network("why").withUnknownOutcome());
    assertInternal(
        "UNKNOWN: KEYSPACE_VERSION_MISMATCH",
        Refusal.keyspaceVersionMismatch().withUnknownOutcome());
  }

  @Test
  void prefixesAreRecognizedBeforeAnyText() {
    assertEquals(List.of("network", "retryable"), traitsOf(internal("NETWORK: why")));
    assertEquals(List.of("invalid"), traitsOf(internal("INVALID: why")));
    assertEquals(List.of("throttled", "retryable"), traitsOf(internal("THROTTLED: why")));
    assertEquals(List.of("unknown outcome", "retryable"), traitsOf(internal("UNKNOWN: why")));
  }

  @Test
  void onlyTheFirstPrefixOfCode0Counts() {
    assertEquals(
        List.of("unknown outcome", "retryable"), traitsOf(internal("UNKNOWN: INVALID: why")));
    assertEquals(List.of("retryable"), traitsOf(internal("failed: NETWORK: why")));
    assertEquals(List.of(), traitsOf(Bytes.fromHex("01010109").concat(Bytes.utf8("NETWORK: "))));
    assertEquals(
        List.of("retryable"), traitsOf(Bytes.fromHex("01020109").concat(Bytes.utf8("INVALID: "))));
  }
}
