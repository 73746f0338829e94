package network.wcn.wire.storage;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;

/**
 * Converts storage requests and responses to and from {@link Payload}s, and skips the {@link
 * StorageCodec} if sender and receiver are in one process. The receiver gets an equal message
 * either way, and applies the same checks.
 *
 * <p>Some messages are always encoded:
 *
 * <ul>
 *   <li>Refusals, so that transports and proxies can recognize them by their bytes.
 *   <li>Large messages, so that frame and memory limits see their exact size.
 *   <li>Key listings, whose size is not estimated.
 *   <li>Requests in verified namespaces, because decoding drops what signatures do not cover.
 * </ul>
 */
public final class StoragePayloads {
  private static final long MAX_LAZY_BYTES = 1 << 20;

  /** Exceeds {@link #MAX_LAZY_BYTES}, so that the message is encoded. */
  private static final long UNKNOWN_BYTES = Integer.MAX_VALUE;

  /** The usual size of the lengths, versions and other fixed parts of a message or a map entry. */
  private static final int OVERHEAD_BYTES = 48;

  /** A request that only one {@linkplain InstanceCodec run} of a database may serve. */
  private record ForRun(Payload request, long run) implements Payload {
    @Override
    public Bytes encoded() {
      return InstanceCodec.withRun(request.encoded(), run);
    }

    @Override
    public int size() {
      return request.size();
    }
  }

  private StoragePayloads() {}

  public static Payload of(ClientRequest request) {
    return payloadOf(request, ClientRequest::encode, sizeOf(request.operation()));
  }

  public static Payload of(StorageRequest request) {
    long logBytes =
        request.trailer().orElse(null) instanceof RequestTrailer.Log log ? log.log().size() : 0;
    return payloadOf(request, StorageCodec::encodeRequest, sizeOf(request.operation()) + logBytes);
  }

  public static Payload of(StorageResponse response) {
    return response instanceof StorageResponse.Succeeded(var answer, var metadata)
        ? payloadOf(
            response,
            StorageCodec::encodeResponse,
            sizeOf(answer) + (metadata.isPresent() ? sizeOf(metadata.get()) : 0))
        : StorageCodec.encodeResponse(response);
  }

  private static <M> Payload payloadOf(M message, Function<M, Bytes> encoder, long contentBytes) {
    return contentBytes > MAX_LAZY_BYTES
        ? encoder.apply(message)
        : new LazyPayload<>(message, encoder, OVERHEAD_BYTES + (int) contentBytes);
  }

  /** See {@link InstanceCodec#withRun}. */
  public static Payload withRun(Payload request, long run) {
    return new ForRun(request, run);
  }

  /** See {@link InstanceCodec#runOf}. */
  public static OptionalLong runOf(Payload request) {
    return request instanceof ForRun forRun
        ? OptionalLong.of(forRun.run)
        : InstanceCodec.runOf(request.encoded());
  }

  public static ClientRequest readClientRequest(RpcMethod method, Payload payload) {
    return LazyPayload.contentOf(payload) instanceof ClientRequest request
        ? request
        : ClientRequest.decode(method, payload.encoded());
  }

  public static StorageRequest readRequest(RpcMethod method, Payload payload) {
    Payload withoutRun = payload instanceof ForRun forRun ? forRun.request : payload;
    return LazyPayload.contentOf(withoutRun) instanceof StorageRequest request
        ? request
        : StorageCodec.decodeRequest(method, withoutRun.encoded());
  }

  /** Returns the response to {@code operation}. A successful batch has an {@link Answer.Batch}. */
  public static StorageResponse readResponse(Operation operation, Payload payload) {
    if (LazyPayload.contentOf(payload) instanceof StorageResponse.Succeeded response) {
      boolean answersOnlyFirstPart =
          operation instanceof Operation.Batch && !(response.answer() instanceof Answer.Batch);
      return answersOnlyFirstPart
          ? StorageResponse.of(new Answer.Batch(List.of(response.answer())))
          : response;
    }
    return operation instanceof Operation.Batch batch
        ? StorageCodec.decodeResponse(batch, payload.encoded())
        : StorageCodec.decodeResponse(StorageCodec.method(operation), payload.encoded());
  }

  private static long sizeOf(Operation operation) {
    return operation.namespace().isVerified() ? UNKNOWN_BYTES : RequestLimits.sizeBytes(operation);
  }

  private static long sizeOf(Answer answer) {
    return switch (answer) {
      case Answer.Found(var record) -> sizeOf(record.map(LiveRecord::value));
      case Answer.Done unused -> 0;
      case Answer.Decided unused -> 0;
      case Answer.Expires unused -> 0;
      case Answer.Cardinality unused -> 0;
      case Answer.Page(var page) -> sum(page.entries(), StoragePayloads::sizeOf);
      case Answer.Batch(var answers) -> sum(answers, StoragePayloads::sizeOf);
      case Answer.Snapshot(var snapshot) ->
          sum(snapshot.named(), record -> sizeOf(record.map(LiveRecord::value)))
              + sum(snapshot.leading(), StoragePayloads::sizeOf);
      case Answer.Polled(var reply) -> (long) Long.BYTES * reply.changed().size();
      case Answer.Keys unused -> UNKNOWN_BYTES;
    };
  }

  private static long sizeOf(ReplicaMetadata metadata) {
    return switch (metadata) {
      case ReplicaMetadata.OfRecord record -> sizeOf(record.hiddenPayload());
      case ReplicaMetadata.OfPage page ->
          sizeOf(page.until()) + sum(page.listedDead(), field -> field.name().size());
      case ReplicaMetadata.OfKey key -> key.view().sizeBytes();
      case ReplicaMetadata.OfFields found ->
          sizeOf(found.resumeAfter()) + sum(found.fields(), field -> field.name().size());
      case ReplicaMetadata.Vote vote -> vote.promise().map(StoragePayloads::sizeOf).orElse(0L);
    };
  }

  private static long sizeOf(ReplicaMetadata.Promise promise) {
    return sizeOf(promise.log()) + promise.view().map(KeyView::sizeBytes).orElse(0L);
  }

  private static long sizeOf(MapEntry entry) {
    return (long) entry.field().size() + entry.record().value().size();
  }

  private static long sizeOf(Optional<Bytes> bytes) {
    return bytes.orElse(Bytes.empty()).size();
  }

  private static <T> long sum(List<T> elements, ToLongFunction<T> size) {
    long bytes = 0;
    for (T element : elements) {
      bytes += OVERHEAD_BYTES + size.applyAsLong(element);
    }
    return bytes;
  }
}
