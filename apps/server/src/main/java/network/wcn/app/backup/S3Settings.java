package network.wcn.app.backup;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.SettingType;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/**
 * A location in an S3 bucket, and the settings for accessing it.
 *
 * @param prefix the prefix of object keys, which is empty or ends with a slash
 * @param credentials if empty, the SDK finds them, for example those of the machine's role
 * @param objectHeaders headers for every new object, which a bucket policy may require
 */
public record S3Settings(
    String bucket,
    String prefix,
    String region,
    Optional<URI> endpoint,
    Optional<AwsCredentials> credentials,
    int partBytes,
    Map<String, String> objectHeaders) {
  static final String SCHEME = "s3://";
  private static final String ENCRYPTION = "x-amz-server-side-encryption";
  private static final String ID = "AWS_ACCESS_KEY_ID";
  private static final String KEY = "AWS_SECRET_ACCESS_KEY";
  private static final SettingType<String> SECRET =
      new SettingType<>("a string", true, () -> "none", text -> text);

  public static boolean isUrl(String text) {
    return text.startsWith(SCHEME);
  }

  /** Reads the settings for {@code s3://BUCKET/PREFIX}; problems are noted in {@code in}. */
  public static S3Settings read(String url, Environment in) {
    String[] parts = (url.substring(SCHEME.length()).replaceAll("/+$", "") + "/").split("/", 2);
    return new S3Settings(
        parts[0],
        parts[1],
        in.optional("AWS_REGION", SettingType.TEXT, "us-east-1", "region of the S3 bucket"),
        in.optional(
            "AWS_ENDPOINT_URL",
            SettingType.url(List.of("http", "https")),
            "endpoint of an S3-compatible service other than AWS"),
        credentials(in),
        in.optional(
                "S3_PART_SIZE_MB",
                SettingType.integer(5, 512),
                "8",
                "size of an upload's parts in MiB; one part is held in memory")
            << 20,
        objectHeaders(in));
  }

  private static Map<String, String> objectHeaders(Environment in) {
    Map<String, String> headers = new HashMap<>();
    in.optional("S3_KMS_KEY_ID", SettingType.TEXT, "KMS key for server-side encryption")
        .ifPresent(key -> {
          headers.put(ENCRYPTION, "aws:kms");
          headers.put(ENCRYPTION + "-aws-kms-key-id", key);
        });
    in.optional(
            "S3_SERVER_SIDE_ENCRYPTION",
            SettingType.TEXT,
            "AES256 or aws:kms, if the bucket policy requires it")
        .ifPresent(kind -> headers.put(ENCRYPTION, kind));
    in.optional("S3_ACL", SettingType.TEXT, "canned ACL, such as bucket-owner-full-control")
        .ifPresent(acl -> headers.put("x-amz-acl", acl));
    return Map.copyOf(headers);
  }

  private static Optional<AwsCredentials> credentials(Environment in) {
    Optional<String> id =
        in.optional(ID, SECRET, "access key ID; if unset, the machine's IAM role is used");
    Optional<String> secret = in.optional(KEY, SECRET, "secret access key for that ID");
    Optional<String> token =
        in.optional("AWS_SESSION_TOKEN", SECRET, "session token, for temporary credentials");
    if (id.isPresent() != secret.isPresent()) {
      in.problem(id.isEmpty() ? ID : KEY, "is not set", "both the ID and its key, or neither");
    }
    if (id.isEmpty() || secret.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        token.isPresent()
            ? AwsSessionCredentials.create(id.get(), secret.get(), token.get())
            : AwsBasicCredentials.create(id.get(), secret.get()));
  }

  public BackupStore open() {
    return new S3Store(this, new S3Calls(this, S3Calls.TIMEOUT));
  }
}
