package network.wcn.client.internal.verified;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.verified.NamespaceOwner;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;

class BatchSignerTest {
  private final SecretKey key = SecretKey.random();
  private int signatures;
  private final NamespaceOwner owner =
      new NamespaceOwner(
          key.publicKey(),
          message -> {
            signatures++;
            return key.sign(message);
          },
          SecretKey::verify);
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final BatchSigner signer = new BatchSigner(owner, tasks::add);
  private final List<String> signed = new ArrayList<>();

  private void delete(String name, Runnable then) {
    RecordKey record = new RecordKey.Single(owner.namespace(), Bytes.utf8(name));
    signer.sign(
        new Operation.Del(record, new RecordVersion(1)),
        done -> {
          signed.add(name + "=" + done.key().key().toUtf8());
          then.run();
        });
  }

  @Test
  void writesThatWaitTogetherShareASignatureAndLaterOnesGetTheNext() {
    delete("a", () -> delete("c", () -> {}));
    delete("b", () -> delete("d", () -> {}));

    tasks.remove().run();

    assertEquals(List.of("a=a", "b=b", "c=c", "d=d"), signed);
    assertEquals(2, signatures);
    assertTrue(tasks.isEmpty());
  }

  @Test
  void aWriteAfterAPauseIsSignedToo() {
    delete("a", () -> {});
    tasks.remove().run();
    delete("b", () -> {});
    tasks.remove().run();

    assertEquals(List.of("a=a", "b=b"), signed);
  }
}
