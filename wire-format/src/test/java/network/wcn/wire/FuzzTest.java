package network.wcn.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.auth.RequestSummary;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.ContractMigration;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.DataMark;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.replica.ShardChange;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.usage.StorageTally;
import network.wcn.harness.Seeds;
import network.wcn.wire.encryption.ClientListCipher;
import network.wcn.wire.encryption.EncryptionMode;
import network.wcn.wire.encryption.KeySpaceAddress;
import network.wcn.wire.encryption.RecordCipher;
import network.wcn.wire.encryption.UnreadableValueException;
import network.wcn.wire.handshake.HandshakeSuffix;
import network.wcn.wire.handshake.Libp2pCertificate;
import network.wcn.wire.handshake.Preamble;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.AuthJson;
import network.wcn.wire.json.ClusterJson;
import network.wcn.wire.json.MetricsJson;
import network.wcn.wire.onchain.OnChainData;
import network.wcn.wire.onchain.OperatorDataCodec;
import network.wcn.wire.onchain.SettingsCodec;
import network.wcn.wire.storage.ClientRequest;
import network.wcn.wire.storage.DataTransferCodec;
import network.wcn.wire.storage.DirectCodec;
import network.wcn.wire.storage.ErrorResponses;
import network.wcn.wire.storage.ForwardRequest;
import network.wcn.wire.storage.GcStateCodec;
import network.wcn.wire.storage.InstanceCodec;
import network.wcn.wire.storage.RepairCodec;
import network.wcn.wire.storage.ShardChangeCodec;
import network.wcn.wire.storage.StorageCodec;
import network.wcn.wire.storage.TimeCodec;
import network.wcn.wire.storage.UsageCodec;
import network.wcn.wire.stored.StoredKeyCodec;
import network.wcn.wire.stored.StoredValue;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Feeds every decoder of this module with random bytes and damaged messages: it reads or refuses
 * them in order, and what it reads it can write and read again.
 *
 * <p>{@code -Dwcn.fuzz.rounds=N} and {@code -Dwcn.seed=N} try more and others.
 */
class FuzzTest {
  private static final long SEED = Seeds.first(20_260_211);
  private static final ClusterKey KEY = new ClusterKey(Bytes.wrap(new byte[32]));
  private static final SecretKey IDENTITY = new SecretKey(Bytes.wrap(new byte[32]));
  private static final Instant NOW = Instant.parse("2026-02-09T00:00:00Z");

  /** Public methods that take bytes which nobody has sent. */
  private static final Set<String> NO_DECODERS =
      Set.of(
          "encode", "of", "seal", "sign", "issue", "bytes", "fixed", "isSafe", "trySkip",
          "withRun");

  /** A decoder as {@code Class.method}, and how it is fuzzed. */
  private record Fuzzed(String decoder, DecoderFuzz fuzz) {}

  private final Arbitraries any = new Arbitraries(SEED);
  private final List<Fuzzed> all = new ArrayList<>();

  private void add(String decoder, Function<Bytes, ?> decode, List<Bytes> samples) {
    all.add(new Fuzzed(decoder, DecoderFuzz.of(decode).samples(samples)));
  }

  private static <T> Function<Bytes, T> again(
      Function<Bytes, T> decode, Function<T, Bytes> encode) {
    return bytes -> {
      T value = decode.apply(bytes);
      assertEquals(value, decode.apply(encode.apply(value)));
      return value;
    };
  }

  /** The encoder omits the abort time of an earlier migration, which the decoder accepts. */
  private static ApiResult<ContractView> viewWithoutEarlierAbort(Bytes json) {
    ApiResult<ContractView> decoded = ClusterJson.VIEW.decode(json);
    if (decoded instanceof ApiResult.Ok(ContractView view) && !view.migration().isAborted()) {
      ContractMigration latest = view.migration();
      return new ApiResult.Ok<>(
          new ContractView(
              view.owner(),
              view.settings(),
              view.operatorSlots(),
              view.keyspaces(),
              view.keyspaceVersion(),
              new ContractMigration(latest.id(), latest.startedAt(), 0, latest.pulling()),
              view.maintenance(),
              view.version()));
    }
    return decoded;
  }

  private List<Fuzzed> decoders() {
    handshake();
    json();
    onChain();
    operations();
    directCalls();
    batches();
    atomicKeys();
    instances();
    errorResponses();
    transfers();
    stored();
    return all;
  }

  private void handshake() {
    List<Bytes> certificates = recorded("handshake.json", "certificates", "der");
    add(
        "Libp2pCertificate.verify",
        der -> Libp2pCertificate.verify(der.toArray(), NOW),
        certificates);
    add(
        "Libp2pCertificate.hasKeyThatSigned",
        der -> Libp2pCertificate.hasKeyThatSigned(der.toArray(), new byte[0], new byte[64]),
        certificates);
    add(
        "Preamble.requested",
        bytes ->
            Preamble.requested(
                Arrays.copyOf(bytes.toArray(), Preamble.SIZE_BYTES), List.of("Cluster2")),
        List.of(Preamble.encode("Cluster2")));
    add(
        "HandshakeSuffix.decode",
        bytes -> HandshakeSuffix.decode(Api.REPLICA, bytes),
        List.of(new HandshakeSuffix(true, Optional.of(ReleaseFence.OWN)).encode(Api.REPLICA)));
    Bytes message = Bytes.utf8("message");
    add(
        "SecretKey.verify",
        signature -> SecretKey.verify(IDENTITY.publicKey(), message, signature),
        List.of(IDENTITY.sign(message)));
    ClusterKey clusterKey = ClusterKey.parse("5a".repeat(32));
    add(
        "ClientListCipher.open",
        sealed -> ClientListCipher.open(sealed, clusterKey),
        List.of(ClientListCipher.seal(message, clusterKey)));
    RecordCipher cipher = RecordCipher.of(EncryptionMode.STANDARD, List.of(message));
    RecordKey place = new RecordKey.Single(Namespace.SHARED, message);
    add(
        "RecordCipher.open",
        sealed -> tryOpen(cipher, place, sealed),
        List.of(
            cipher.seal(place, message),
            cipher.withMode(EncryptionMode.REFERENCE).seal(place, message)));
  }

  private static Optional<Bytes> tryOpen(RecordCipher cipher, RecordKey place, Bytes sealed) {
    try {
      return Optional.of(cipher.open(place, sealed));
    } catch (UnreadableValueException _) {
      return Optional.empty();
    }
  }

  private void json() {
    add(
        "JsonMessage.decodeRequest",
        again(ClusterJson.VIEW_REQUEST::decodeRequest, ClusterJson.VIEW_REQUEST::encode),
        List.of(Bytes.utf8("null")));
    add(
        "JsonMessage.decode",
        again(AuthJson.TOKEN_REQUEST::decode, AuthJson.TOKEN_REQUEST::encode),
        List.of(Bytes.utf8("{\"purpose\":\"storage\",\"ttlSecs\":60,\"namespaces\":[]}")));
    add(
        "ClusterJson.VIEW.decode",
        again(FuzzTest::viewWithoutEarlierAbort, ClusterJson.VIEW::encode),
        texts("get_cluster_view.response"));
    add(
        "ClusterJson.STREAM_ITEM.decode",
        again(ClusterJson.STREAM_ITEM::decode, ClusterJson.STREAM_ITEM::encode),
        texts("get_event_stream.response"));
    add(
        "MetricsJson.REQUEST.decode",
        again(MetricsJson.REQUEST::decode, MetricsJson.REQUEST::encode),
        texts("get_metrics.request"));
    add(
        "MetricsJson.RESPONSE.decode",
        again(MetricsJson.RESPONSE::decode, MetricsJson.RESPONSE::encode),
        texts("get_metrics.response"));
    add(
        "UsageCodec.decodeScope",
        again(UsageCodec::decodeScope, UsageCodec::encodeScope),
        List.of(
            UsageCodec.encodeScope(
                new StorageTally.Scope(ShardSet.ALL, Set.of(Namespace.SHARED)))));
    add(
        "UsageCodec.decodeReport",
        again(UsageCodec::decodeReport, UsageCodec::encodeReport),
        List.of(Bytes.fromHex("010201" + "00".repeat(21) + "030405060708")));
    add(
        "MetricsJson.USAGE_ANSWER.decode",
        again(MetricsJson.USAGE_ANSWER::decode, MetricsJson.USAGE_ANSWER::encode),
        List.of(Bytes.utf8("{\"run\":7,\"reads\":900,\"writes\":80,\"stored_bytes\":4096}")));
  }

  private static List<Bytes> texts(String type) {
    return Vectors.cases("cluster-json.json", "encodings")
        .filter(recorded -> recorded.required("type").asText().equals(type))
        .map(recorded -> Bytes.utf8(recorded.required("json").asText()))
        .toList();
  }

  private void onChain() {
    OperatorDataCodec operators = new OperatorDataCodec(KEY);
    add(
        "OperatorDataCodec.decode",
        data -> {
          NodeOperator operator = operators.decode(OperatorId.ZERO, data);
          if (Bytes.utf8(operator.name()).size() <= NodeOperator.MAX_NAME_SIZE_BYTES) {
            assertEquals(operator, operators.decode(OperatorId.ZERO, operators.encode(operator)));
          }
          return operator;
        },
        recorded("onchain.json", "operators", "data"));
    add(
        "OperatorDataCodec.withDataMark",
        data -> {
          Bytes marked = OperatorDataCodec.withDataMark(data);
          assertTrue(DataMark.isIn(marked));
          assertEquals(marked, OperatorDataCodec.withDataMark(marked));
          return marked;
        },
        recorded("onchain.json", "operators", "data"));
    List<Bytes> addresses = List.of(new KeySpaceAddress(KEY, List.of("peer@host:3010")).seal(KEY));
    add("KeySpaceAddress.open", sealed -> KeySpaceAddress.open(sealed, KEY), addresses);
    add(
        "KeySpaceAddress.ifIgnoringParent",
        sealed -> KeySpaceAddress.ifIgnoringParent(sealed, KEY),
        addresses);
    OnChainData reader = new OnChainData(KEY);
    add(
        "OnChainData.operator",
        data -> {
          ClusterOperator operator = reader.operator(new OperatorEntry(OperatorId.ZERO, data));
          assertEquals(OperatorId.ZERO, operator.id());
          return operator;
        },
        recorded("onchain.json", "operator_decoding", "data"));
    add(
        "SettingsCodec.decode",
        extra -> {
          NetworkSettings settings = SettingsCodec.decode(new ContractSettings(4096, 5, extra));
          assertEquals(settings, SettingsCodec.decode(SettingsCodec.encode(settings)));
          return settings;
        },
        recorded("onchain.json", "settings_decoding", "extra"));
  }

  private void operations() {
    JsonNode ids = Vectors.read("storage-rpc.json").required("rpc_ids");
    ids.fieldNames()
        .forEachRemaining(name -> {
          List<Bytes> requests = new ArrayList<>(messages(name + ".request"));
          List<Bytes> responses = new ArrayList<>(messages(name + ".response"));
          if (name.equals("get")) {
            requests.addAll(withTrailers());
          } else if (name.equals("hscan")) {
            responses.addAll(withMetadata());
          }
          RpcMethod method = Api.DATABASE.method(ids.get(name).intValue()).orElseThrow();
          if (!name.endsWith("_data")) {
            add("StorageCodec.decodeRequest", r -> StorageCodec.decodeRequest(method, r), requests);

            add(
                "StorageCodec.summarize",
                r -> {
                  RequestSummary summary = StorageCodec.summarize(method, r);
                  assertEquals(RequestSummary.of(StorageCodec.decodeRequest(method, r)), summary);
                  return summary;
                },
                requests);
            add(
                "StorageCodec.decodeResponse",
                r -> StorageCodec.decodeResponse(method, r),
                responses);
          }
        });
  }

  private void batches() {
    Operation.Set exact =
        new Operation.Set(
            Namespace.SHARED,
            Bytes.utf8("k"),
            Bytes.utf8("v"),
            Expiration.ofUnixMillis(5_009),
            new RecordVersion(5));
    add(
        "ClientRequest.decode",
        again(r -> ClientRequest.decode(StorageMethod.GET, r), ClientRequest::encode),
        List.of(new ClientRequest(new Operation.Get(exact.recordKey()), true).encode()));
    var batch =
        new Operation.Batch(List.of(exact, new Operation.GetExp(exact.recordKey())), 1, false);
    add(
        "StorageCodec.decodeRequest",
        r -> StorageCodec.decodeRequest(StorageMethod.SET, r),
        List.of(StorageCodec.encodeRequest(StorageRequest.ofClient(batch))));
    add(
        "StorageCodec.decodeResponse",
        r -> StorageCodec.decodeResponse(batch, r),
        List.of(Bytes.fromHex("00f757434e040b01090106f757434e020109")));
  }

  private void atomicKeys() {
    List<JsonNode> calls = Vectors.read("header-ttls.json").findParents("request");
    for (RpcMethod method : List.of(StorageMethod.GET_EXP, StorageMethod.HGET)) {
      Function<String, List<Bytes>> samples =
          part ->
              calls.stream()
                  .filter(call -> call.required("method").asInt() == method.id())
                  .map(call -> Vectors.hex(call, part))
                  .toList();
      add(
          "StorageCodec.decodeRequest",
          r -> StorageCodec.decodeRequest(method, r),
          samples.apply("request"));
      add(
          "StorageCodec.decodeResponse",
          r -> StorageCodec.decodeResponse(method, r),
          samples.apply("response"));
    }
  }

  private void instances() {
    String operator = "11".repeat(20);
    String network = "22".repeat(20) + "05";
    String oneHeartbeat = "01075aac02";
    String witnessed = "01" + operator + oneHeartbeat;
    add(
        "InstanceCodec.decodeOwnershipCheck",
        again(InstanceCodec::decodeOwnershipCheck, InstanceCodec::encodeOwnershipCheck),
        List.of(Bytes.fromHex(network + "01" + operator + "02" + oneHeartbeat + witnessed)));
    add(
        "InstanceCodec.decodeAnswer",
        again(InstanceCodec::decodeAnswer, InstanceCodec::encodeAnswer),
        List.of(Bytes.fromHex("0201" + network + operator + "07" + oneHeartbeat + witnessed)));
    add(
        "InstanceCodec.decodeRequest",
        again(InstanceCodec::decodeRequest, InstanceCodec::encodeRequest),
        List.of(Bytes.fromHex(operator + oneHeartbeat + operator + oneHeartbeat)));
    add(
        "InstanceCodec.decodeResponse",
        again(InstanceCodec::decodeResponse, InstanceCodec::encodeResponse),
        List.of(Bytes.fromHex(operator + oneHeartbeat + "01")));
    add(
        "InstanceCodec.runOf",
        InstanceCodec::runOf,
        List.of(InstanceCodec.withRun(Bytes.fromHex("ab"), 7)));
  }

  private void errorResponses() {
    add(
        "ErrorResponses.kindOf",
        response -> ErrorResponses.kindOf(StorageMethod.GET, response),
        List.of(Bytes.fromHex("010200")));
  }

  private void directCalls() {
    JsonNode messages = Vectors.read("direct-rpc.json").required("messages");
    Function<String, List<Bytes>> sample =
        name -> List.of(Vectors.hex(messages.required(name), "hex"));
    add(
        "DirectCodec.decodeRequest",
        again(r -> DirectCodec.decodeRequest(StorageMethod.GET, r), DirectCodec::encodeRequest),
        sample.apply("get"));
    add(
        "TimeCodec.decodeMaxTtl",
        again(TimeCodec::decodeMaxTtl, max -> TimeCodec.encode(OptionalLong.empty(), max)),
        List.of(TimeCodec.encode(OptionalLong.empty(), TimeToLive.UNLIMITED)));
    add(
        "TimeCodec.decodeIsNative",
        again(
            TimeCodec::decodeIsNative,
            has -> TimeCodec.encode(OptionalLong.empty(), TimeToLive.MAX, has, false)),
        List.of(TimeCodec.encode(OptionalLong.empty(), TimeToLive.MAX, true, false)));
    add(
        "TimeCodec.decodeHasOneReplica",
        again(
            TimeCodec::decodeHasOneReplica,
            has -> TimeCodec.encode(OptionalLong.empty(), TimeToLive.MAX, true, has)),
        List.of(TimeCodec.encode(OptionalLong.empty(), TimeToLive.MAX, true, true)));
    add(
        "TimeCodec.decode",
        again(TimeCodec::decode, TimeCodec::encode),
        List.of(TimeCodec.encode(OptionalLong.of(1_800_000_000_000_000L))));
    add(
        "DirectCodec.decodeHello",
        again(DirectCodec::decodeHello, DirectCodec::encodeHello),
        sample.apply("hello_with_token"));
    add(
        "DirectCodec.decodeWelcome",
        again(DirectCodec::decodeWelcome, DirectCodec::encodeWelcome),
        sample.apply("welcome"));
    add(
        "ForwardRequest.decode",
        again(ForwardRequest::decode, ForwardRequest::encode),
        sample.apply("forward"));
  }

  private List<Bytes> withTrailers() {
    return Stream.generate(() -> any.trailer())
        .limit(100)
        .map(trailer ->
            StorageCodec.encodeRequest(
                new StorageRequest(
                    new Operation.Get(new RecordKey.Single(any.namespace(), any.bytes())),
                    OptionalLong.empty(),
                    Optional.of(trailer))))
        .toList();
  }

  private List<Bytes> withMetadata() {
    return Stream.generate(() -> any.metadataOfMap())
        .limit(100)
        .map(metadata ->
            StorageCodec.encodeResponse(
                new StorageResponse.Succeeded(
                    new Answer.Page(new MapPage(any.list(3, any::entry), any.coin())),
                    Optional.of(metadata))))
        .toList();
  }

  private void transfers() {
    add(
        "DataTransferCodec.decodeRequest",
        DataTransferCodec::decodeRequest,
        messages("read_data.request"));
    add(
        "DataTransferCodec.decodeMessage",
        DataTransferCodec::decodeMessage,
        messages("read_data.response"));
    add(
        "DataTransferCodec.decodeItem",
        DataTransferCodec::decodeItem,
        messages("write_data.request_item"));
    add(
        "DataTransferCodec.isMarked",
        DataTransferCodec::isMarked,
        messages("write_data.request_item"));
    add(
        "DataTransferCodec.decodeOutcome",
        DataTransferCodec::decodeOutcome,
        messages("write_data.response"));
    RecordKey field =
        new RecordKey.Field(new Namespace(OperatorId.ZERO, 0), Bytes.utf8("map"), Bytes.utf8("f"));
    add(
        "ShardChangeCodec.decode",
        ShardChangeCodec::decode,
        List.of(ShardChangeCodec.encode(new ShardChange(ShardChange.Kind.HELD, ShardSet.ALL))));
    List<RepairReply.Row> rows =
        List.of(new RepairReply.Row(field, StoredRecord.tombstone(new RecordVersion(8))));
    add(
        "RepairCodec.decodeRequest",
        RepairCodec::decodeRequest,
        List.of(RepairCodec.encodeRequest(new RepairRequest.Store(rows))));
    add(
        "RepairCodec.decodeReply",
        RepairCodec::decodeReply,
        List.of(RepairCodec.encodeReply(new RepairReply.Rows(rows, true))));
  }

  private void stored() {
    add(
        "GcStateCodec.decode",
        GcStateCodec::decode,
        List.of(GcStateCodec.encode(GcState.lastUsedAt(1_800_000_000L))));
    List<Bytes> fields = recorded("stored-form.json", "map_keys", "map_key");
    add(
        "StoredKeyCodec.decodeSingle",
        StoredKeyCodec::decodeSingle,
        recorded("stored-form.json", "kv_keys", "storage_key"));
    add("StoredKeyCodec.decodeField", StoredKeyCodec::decodeField, fields);
    add("StoredKeyCodec.fieldAfter", key -> StoredKeyCodec.fieldAfter(0, key), fields);
    add(
        "StoredValue.decode",
        value -> StoredValue.decode(value).record(),
        recorded("stored-form.json", "values", "hex"));
  }

  private static List<Bytes> messages(String type) {
    return Vectors.cases("storage-rpc.json", "encodings")
        .filter(recorded -> recorded.required("type").asText().equals(type))
        .map(recorded -> Vectors.hex(recorded, "hex"))
        .toList();
  }

  private static List<Bytes> recorded(String file, String array, String field) {
    return Vectors.cases(file, array).map(recorded -> Vectors.hex(recorded, field)).toList();
  }

  @TestFactory
  Stream<DynamicTest> noBytesCrashADecoder() {
    return decoders().stream()
        .map(each -> DynamicTest.dynamicTest(each.decoder(), () -> each.fuzz().run(SEED)));
  }

  @Test
  void everyDecoderIsFuzzed() throws Exception {
    Set<String> fuzzed = decoders().stream().map(Fuzzed::decoder).collect(Collectors.toSet());

    Set<String> forgotten = new TreeSet<>();
    for (Class<?> type : publicClasses()) {
      for (Method method : type.getDeclaredMethods()) {
        String name = type.getSimpleName() + "." + method.getName();
        boolean takesBytes =
            Arrays.stream(method.getParameterTypes())
                .anyMatch(given -> given == Bytes.class || given == byte[].class);
        if (takesBytes
            && Modifier.isPublic(method.getModifiers())
            && NO_DECODERS.stream().noneMatch(method.getName()::startsWith)
            && !fuzzed.contains(name)) {
          forgotten.add(name);
        }
      }
    }
    assertEquals(Set.of(), forgotten);
  }

  private static List<Class<?>> publicClasses() throws URISyntaxException {
    URI location =
        MalformedMessageException.class.getProtectionDomain().getCodeSource().getLocation().toURI();
    Path root = Path.of(location);
    try (Stream<Path> files = Files.walk(root)) {
      List<Class<?>> classes = new ArrayList<>();
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        String path = root.relativize(file).toString();
        if (!path.endsWith("-info.class")) {
          Class<?> type = load(path.substring(0, path.length() - 6).replace('/', '.'));
          if (Modifier.isPublic(type.getModifiers())) {
            classes.add(type);
          }
        }
      }
      return classes;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(name);
    } catch (ClassNotFoundException e) {
      throw new AssertionError(e);
    }
  }
}
