package network.wcn.app.backup;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.domain.Bytes;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * An S3 server on loopback with the strictest rules of the real ones: equal parts (R2), Content-MD5
 * (Object Lock), no newer checksums (GCS, B2), an encryption header (Amazon's bucket policies), 404
 * for deleting a missing object (GCS), and short pages.
 */
final class StrictBucket implements AutoCloseable {
  final NavigableMap<String, Bytes> objects = new ConcurrentSkipListMap<>();
  final Map<String, SortedMap<Integer, Bytes>> uploads = new ConcurrentHashMap<>();
  final AtomicInteger requestsToThrottle = new AtomicInteger();
  final AtomicInteger completionsToLose = new AtomicInteger();
  volatile int bytesPerDownload = Integer.MAX_VALUE;
  volatile boolean freezesUploads;

  private final HttpServer server;

  StrictBucket() throws IOException {
    server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::serve);
    server.setExecutor(Thread::startVirtualThread);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void serve(HttpExchange call) throws IOException {
    if (freezesUploads && call.getRequestMethod().equals("PUT")) {
      return; // Neither reads nor replies.
    }
    Bytes body = Bytes.wrap(call.getRequestBody().readAllBytes());
    String key = call.getRequestURI().getPath().replaceFirst("/[^/]+/?", "");
    if (requestsToThrottle.getAndDecrement() > 0) {
      refuse(call, 503, "SlowDown");
    } else if (call.getRequestHeaders().keySet().stream()
        .anyMatch(name -> name.matches("(?i)x-amz-(.*checksum.*|trailer)"))) {
      refuse(call, 400, "InvalidArgument");
    } else {
      route(call, key, body);
    }
  }

  private void route(HttpExchange call, String key, Bytes body) throws IOException {
    String target = parameter(call, "uploadId").isEmpty() ? " object" : " upload";
    switch (call.getRequestMethod() + (key.isEmpty() ? " bucket" : target)) {
      case "GET bucket" -> list(call);
      case "POST object" -> begin(call, key);
      case "PUT upload" -> addPart(call, key, body);
      case "POST upload" -> complete(call, key);
      case "DELETE upload" -> reply(call, uploads.remove(key) == null ? 404 : 204, "");
      case "DELETE object" -> reply(call, objects.remove(key) == null ? 404 : 204, "");
      case "GET object" -> download(call, objects.getOrDefault(key, Bytes.empty()));
      case "HEAD object" -> {
        call.getResponseHeaders()
            .add("Content-Length", String.valueOf(objects.getOrDefault(key, Bytes.empty()).size()));
        reply(call, 200, "");
      }
      default -> refuse(call, 501, "NotImplemented");
    }
  }

  private static String parameter(HttpExchange call, String name) {
    Matcher found =
        Pattern.compile(name + "=([^&]*)").matcher(String.valueOf(call.getRequestURI().getQuery()));
    return found.find() ? found.group(1) : "";
  }

  private void list(HttpExchange call) throws IOException {
    String next = objects.higherKey(parameter(call, "continuation-token"));
    String page =
        "<Contents><Key>"
            + next
            + "</Key></Contents><IsTruncated>true</IsTruncated>"
            + ("<NextContinuationToken>" + next + "</NextContinuationToken>");
    reply(call, 200, "<ListBucketResult>" + (next == null ? "" : page) + "</ListBucketResult>");
  }

  private void begin(HttpExchange call, String key) throws IOException {
    if (call.getRequestHeaders().containsKey("x-amz-server-side-encryption")) {
      uploads.put(key, new ConcurrentSkipListMap<>());
      reply(
          call,
          200,
          "<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>");
    } else {
      refuse(call, 403, "AccessDenied");
    }
  }

  private void addPart(HttpExchange call, String key, Bytes body) throws IOException {
    if (Md5Utils.md5AsBase64(body.unsafeArray())
        .equals(call.getRequestHeaders().getFirst("Content-MD5"))) {
      Objects.requireNonNull(uploads.get(key))
          .put(Integer.valueOf(parameter(call, "partNumber")), body);
      call.getResponseHeaders().add("ETag", "opaque");
      reply(call, 200, "");
    } else {
      refuse(call, 400, "InvalidRequest");
    }
  }

  private void complete(HttpExchange call, String key) throws IOException {
    SortedMap<Integer, Bytes> parts = uploads.remove(key);
    if (parts == null) {
      refuse(call, 404, "NoSuchUpload");
      return;
    }
    int size = Math.max(5 << 20, parts.values().stream().mapToInt(Bytes::size).max().orElseThrow());
    if (parts.headMap(parts.lastKey()).values().stream().anyMatch(part -> part.size() != size)) {
      refuse(call, 400, "InvalidPart");
      return;
    }
    objects.put(key, parts.values().stream().reduce(Bytes.empty(), Bytes::concat));
    reply(
        call,
        completionsToLose.getAndDecrement() > 0 ? 504 : 200,
        "<CompleteMultipartUploadResult/>");
  }

  private void download(HttpExchange call, Bytes object) throws IOException {
    String range = call.getRequestHeaders().getFirst("Range");
    int first = range == null ? 0 : Integer.parseInt(range.replaceAll("\\D", ""));
    int count = Math.min(bytesPerDownload, object.size() - first);
    call.sendResponseHeaders(range == null ? 200 : 206, object.size() - first);
    try (OutputStream out = call.getResponseBody()) {
      out.write(object.unsafeArray(), first, count);
      out.flush();
    }
  }

  private static void refuse(HttpExchange call, int status, String code) throws IOException {
    reply(call, status, "<Error><Code>%1$s</Code><Message>%1$s</Message></Error>".formatted(code));
  }

  private static void reply(HttpExchange call, int status, String body) throws IOException {
    try (call) {
      call.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
      if (!body.isEmpty()) {
        call.getResponseBody().write(Bytes.utf8(body).unsafeArray());
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
