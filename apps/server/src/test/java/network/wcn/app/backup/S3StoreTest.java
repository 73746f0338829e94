package network.wcn.app.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import network.wcn.app.base.environment.Environment;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class S3StoreTest {
  @AutoClose private final StrictBucket bucket;
  private final Map<String, String> variables = new HashMap<>();

  S3StoreTest() throws IOException {
    bucket = new StrictBucket();
    variables.putAll(
        Map.of(
            "AWS_ENDPOINT_URL",
            bucket.url(),
            "AWS_ACCESS_KEY_ID",
            "id",
            "AWS_SECRET_ACCESS_KEY",
            "secret",
            "S3_SERVER_SIDE_ENCRYPTION",
            "AES256",
            "S3_PART_SIZE_MB",
            "5"));
  }

  private S3Settings settings() {
    return S3Settings.read("s3://backups", new Environment(variables));
  }

  private static Bytes random(int size) {
    byte[] content = new byte[size];
    new SplittableRandom(1).nextBytes(content);
    return Bytes.wrap(content);
  }

  private void upload(Bytes content) throws IOException {
    try (BackupStore store = settings().open()) {
      store.write("backup", out -> out.write(content.unsafeArray()));
    }
  }

  @Test
  void threePartsArriveDespiteThrottlingAndALostReply() throws IOException {
    bucket.requestsToThrottle.set(1);
    bucket.completionsToLose.set(1);

    upload(random(12 << 20));

    assertTrue(bucket.objects.containsValue(random(12 << 20)));
  }

  @Test
  void aPolicyThatRequiresEncryptionLeadsToTheSetting() {
    variables.remove("S3_SERVER_SIDE_ENCRYPTION");

    assertThatThrownBy(() -> upload(random(1))).hasMessageContaining("S3_SERVER_SIDE_ENCRYPTION");
  }

  @Test
  void anUploadToAFrozenBucketFails() throws IOException {
    upload(random(1)); // Loads the SDK, which takes longer than the timeout below.
    bucket.freezesUploads = true;
    variables.remove("S3_PART_SIZE_MB");
    try (BackupStore store =
        new S3Store(settings(), new S3Calls(settings(), Duration.ofMillis(300)))) {
      assertThatThrownBy(() -> store.write("frozen", out -> out.write(new byte[8 << 20])))
          .hasMessageContaining("the S3 upload failed");
    }
  }

  @Test
  void aDownloadContinuesAfterEachBrokenConnection() throws IOException {
    bucket.objects.put("backup", random(1_000));
    bucket.bytesPerDownload = 90;
    try (BackupStore store = settings().open();
        InputStream in = store.open("backup").content()) {
      assertEquals(random(1_000), Bytes.wrap(in.readAllBytes()));
    }
  }

  @Test
  void aDownloadThatMakesNoProgressDoesNotCallTheBackupDamaged() throws IOException {
    bucket.objects.put("backup", BackupHeader.MAGIC.concat(Bytes.fromHex("0100000100")));
    bucket.bytesPerDownload = BackupHeader.MAGIC.size() + 2;
    try (BackupStore store = settings().open();
        InputStream in = store.open("backup").content()) {
      bucket.bytesPerDownload = 0;
      assertThrows(UnreadableBackupException.class, () -> new BackupReader(in));
    }
  }

  @Test
  void aListingHasAllPagesAndADeletionCanBeRepeated() throws IOException {
    List.of("a", "b", "c").forEach(name -> bucket.objects.put(name, Bytes.empty()));
    try (BackupStore store = settings().open()) {
      store.delete("b");
      store.delete("b");
      assertEquals(List.of("a", "c"), store.names());
    }
  }
}
