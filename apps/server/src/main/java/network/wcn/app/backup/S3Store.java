package network.wcn.app.backup;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import network.wcn.cli.contract.AwsHttp;
import network.wcn.relay.rules.Content;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.HttpStatusCode;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/**
 * Keeps backups in a bucket of S3, or of a compatible server. They are uploaded in parts, without a
 * local copy.
 */
final class S3Store implements BackupStore {
  /** S3 takes 10,000 parts of at least 5 MiB. They grow, so that a file may have 400 GB. */
  private static final int FIRST_PART_BYTES = 5 << 20;

  private static final int PART_GROWTH_BYTES = 8 << 10;

  /** The wait for an answer begins while megabytes of a part are still in the socket's buffer. */
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(2);

  private final S3Client client;
  private final String bucket;
  private final String prefix;

  S3Store(S3Settings settings) {
    AwsHttp.install(System::getenv);
    S3ClientBuilder builder =
        S3Client.builder()
            .httpClient(AwsHttp.client(READ_TIMEOUT))
            .region(Region.of(settings.region()))
            // Many servers know no newer checksums, and each backup is read back anyway.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
    settings.endpoint().ifPresent(url -> builder.endpointOverride(url).forcePathStyle(true));
    settings
        .credentials()
        .map(StaticCredentialsProvider::create)
        .ifPresent(builder::credentialsProvider);
    this.client = builder.build();
    this.bucket = settings.bucket();
    this.prefix = settings.prefix();
  }

  @CanIgnoreReturnValue
  private static <T> T call(Supplier<T> request) throws IOException {
    try {
      return request.get();
    } catch (SdkException e) {
      boolean isDenied =
          e instanceof SdkServiceException answer
              && answer.statusCode() == HttpStatusCode.FORBIDDEN;
      throw new IOException(
          (isDenied
                  ? "access to the bucket was denied; check AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY"
                      + " and their permissions: "
                  : "")
              + e.getMessage(),
          e);
    }
  }

  @Override
  public void write(String name, Content content) throws IOException {
    Upload upload = new Upload(prefix + name);
    try {
      content.writeTo(upload);
      upload.complete();
    } catch (IOException | RuntimeException e) {
      upload.abort(e);
      throw e;
    }
  }

  private final class Upload extends OutputStream {
    private final String key;
    private final String id;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private final List<CompletedPart> parts = new ArrayList<>();

    Upload(String key) throws IOException {
      this.key = key;
      this.id =
          call(() -> client.createMultipartUpload(to -> to.bucket(bucket).key(key))).uploadId();
    }

    @Override
    public void write(int one) {
      buffer.write(one);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (buffer.size() >= FIRST_PART_BYTES + parts.size() * PART_GROWTH_BYTES) {
        sendPart();
      }
      buffer.write(bytes, offset, length);
    }

    private void sendPart() throws IOException {
      int number = parts.size() + 1;
      RequestBody body = RequestBody.fromBytes(buffer.toByteArray());
      String tag =
          call(() ->
                  client.uploadPart(
                      to -> to.bucket(bucket).key(key).uploadId(id).partNumber(number), body))
              .eTag();
      parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
      buffer.reset();
    }

    void complete() throws IOException {
      sendPart();
      call(() ->
          client.completeMultipartUpload(to ->
              to.bucket(bucket).key(key).uploadId(id).multipartUpload(all -> all.parts(parts))));
    }

    void abort(Exception cause) {
      try {
        client.abortMultipartUpload(to -> to.bucket(bucket).key(key).uploadId(id));
      } catch (SdkException e) {
        cause.addSuppressed(e);
      }
    }
  }

  @Override
  public InputStream read(String name) throws IOException {
    return call(() -> client.getObject(from -> from.bucket(bucket).key(prefix + name)));
  }

  @Override
  public List<String> names() throws IOException {
    return call(() ->
        client
            .listObjectsV2Paginator(in -> in.bucket(bucket).prefix(prefix).delimiter("/"))
            .contents()
            .stream()
            .map(object -> object.key().substring(prefix.length()))
            .toList());
  }

  @Override
  public void delete(String name) throws IOException {
    call(() -> client.deleteObject(in -> in.bucket(bucket).key(prefix + name)));
  }

  @Override
  public void close() {
    client.close();
  }

  @Override
  public String toString() {
    return S3Settings.SCHEME + bucket + "/" + prefix;
  }
}
