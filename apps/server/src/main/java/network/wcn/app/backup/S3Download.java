package network.wcn.app.backup;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.util.Objects;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** Downloads one object. After a broken connection, it continues where it stopped. */
final class S3Download extends InputStream {
  private static final int MAX_ATTEMPTS_WITHOUT_PROGRESS = 5;
  private static final String ACTION = "download";

  private final S3Calls calls;
  private final String bucket;
  private final String key;
  private final GetObjectResponse object;
  private ResponseInputStream<GetObjectResponse> body;
  private long position;

  S3Download(S3Calls calls, String bucket, String key) throws IOException {
    this.calls = calls;
    this.bucket = bucket;
    this.key = key;
    this.body = calls.call(ACTION, s3 -> s3.getObject(from -> from.bucket(bucket).key(key)));
    this.object = body.response();
  }

  /** Returns 0 if the server has not stated the size. */
  long sizeBytes() {
    return Objects.requireNonNullElse(object.contentLength(), 0L);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    for (int attempts = 1; ; attempts++) {
      try {
        return readOnce(bytes, offset, length);
      } catch (IOException | SdkException e) {
        if (attempts == MAX_ATTEMPTS_WITHOUT_PROGRESS) {
          throw new IOException(
              "the S3 download keeps breaking at byte " + position + ": " + e.getMessage(), e);
        }
        resume();
      }
    }
  }

  private int readOnce(byte[] bytes, int offset, int length) throws IOException {
    int count = body.read(bytes, offset, length);
    if (count < 0 && position < sizeBytes()) {
      throw new EOFException("the connection was closed early");
    }
    position += Math.max(0, count);
    return count;
  }

  private void resume() throws IOException {
    body.abort();
    body =
        calls.call(
            ACTION,
            s3 ->
                s3.getObject(from ->
                    from.bucket(bucket)
                        .key(key)
                        .range("bytes=" + position + "-")
                        .ifMatch(object.eTag())));
    if (body.response().sdkHttpResponse().statusCode() != HttpURLConnection.HTTP_PARTIAL) {
      body.skipNBytes(position); // A proxy has ignored the range.
    }
  }

  @Override
  public void close() {
    body.abort();
  }
}
