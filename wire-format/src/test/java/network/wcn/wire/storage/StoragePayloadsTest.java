package network.wcn.wire.storage;

import static org.assertj.core.api.Assertions.assertThat;

import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageResponse;
import org.junit.jupiter.api.Test;

class StoragePayloadsTest {
  private static ClientRequest set(Namespace namespace, int valueBytes) {
    return new ClientRequest(
        new Operation.Set(
            namespace,
            Bytes.utf8("k"),
            Bytes.wrap(new byte[valueBytes]),
            Expiration.ofUnixMillis(1_500),
            new RecordVersion(1)),
        false);
  }

  private static ClientRequest received(ClientRequest sent) {
    return StoragePayloads.readClientRequest(StorageMethod.SET, StoragePayloads.of(sent));
  }

  @Test
  void aRequestWithinAProcessIsNotCopied() {
    ClientRequest request = set(Namespace.SHARED, 1_024);

    assertThat(received(request)).isSameAs(request);
  }

  @Test
  void allReplicasShareOneEncoding() {
    Payload payload = StoragePayloads.of(set(Namespace.SHARED, 1_024));
    Bytes first = payload.encoded();

    assertThat(payload.encoded()).isSameAs(first);
  }

  @Test
  void aLargeRequestHasItsExactSize() {
    ClientRequest request = set(Namespace.SHARED, 2 << 20);

    assertThat(StoragePayloads.of(request).size()).isEqualTo(request.encode().size());
  }

  @Test
  void aVerifiedWriteLosesItsUnsignedMilliseconds() {
    var write =
        (Operation.Set) received(set(Namespace.verifiedOfKey(Bytes.empty()), 1)).operation();

    assertThat(write.expiration().unixMillis()).isEqualTo(2_000);
  }

  @Test
  void aRefusalIsCountedAsAnError() {
    Payload refusal = StoragePayloads.of(StorageResponse.of(Refusal.unauthorized()));

    assertThat(ErrorResponses.kindOf(StorageMethod.GET, refusal)).contains("Unauthorized");
  }
}
