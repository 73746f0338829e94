package network.wcn.cli.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.web3j.crypto.ECDSASignature;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.Sign;
import org.web3j.utils.Numeric;

/**
 * Answers {@code GetPublicKey} and {@code Sign} on loopback as the HTTP API of AWS KMS does. Like
 * KMS it does not normalise signatures: every second one has the high s that chains refuse. It also
 * lets anybody assume a role.
 */
final class KmsStandIn implements AutoCloseable {
  static final String KEY = "arn:aws:kms:eu-central-1:111122223333:key/owner";
  static final String RSA_KEY = "arn:aws:kms:eu-central-1:111122223333:alias/rsa";

  /** Its public key may be read, but signing is denied. */
  static final String READ_ONLY_KEY = "arn:aws:kms:eu-central-1:111122223333:key/read-only";

  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final List<String> authorizations = new CopyOnWriteArrayList<>();
  private final BigInteger privateKey;
  private int signatureCount;

  KmsStandIn(String privateKeyHex) throws IOException {
    this.privateKey = Numeric.toBigInt(privateKeyHex);
    server.createContext("/", this::serve);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Returns the {@code Authorization} header of each request so far. */
  List<String> authorizations() {
    return List.copyOf(authorizations);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      authorizations.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
      if (!exchange.getRequestHeaders().containsKey("X-Amz-Target")) {
        assumeRole(exchange);
        return;
      }
      Map<String, Object> answer =
          answer(
              String.valueOf(exchange.getRequestHeaders().getFirst("X-Amz-Target")),
              JSON.readTree(exchange.getRequestBody().readAllBytes()));
      byte[] body = JSON.writeValueAsBytes(answer);
      exchange.getResponseHeaders().add("Content-Type", "application/x-amz-json-1.1");
      exchange.sendResponseHeaders(answer.containsKey("__type") ? 400 : 200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  /** Answers as STS does, in XML. */
  private static void assumeRole(HttpExchange exchange) throws IOException {
    byte[] body =
        """
        <AssumeRoleResponse><AssumeRoleResult><Credentials>
          <AccessKeyId>FROMROLE</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
          <SessionToken>token</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
        </Credentials></AssumeRoleResult></AssumeRoleResponse>
        """
            .getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
  }

  private Map<String, Object> answer(String target, JsonNode request) throws IOException {
    String keyId = request.path("KeyId").asText();
    if (target.equals("TrentService.GetPublicKey")) {
      String spec = keyId.equals(RSA_KEY) ? "RSA_2048" : "ECC_SECG_P256K1";
      return Map.of("KeySpec", spec, "KeyUsage", "SIGN_VERIFY", "PublicKey", publicKey());
    }
    if (!keyId.equals(KEY)) {
      return Map.of("__type", "AccessDeniedException", "message", "no policy allows it");
    }
    boolean isValid =
        target.equals("TrentService.Sign")
            && request.path("MessageType").asText().equals("DIGEST")
            && request.path("SigningAlgorithm").asText().equals("ECDSA_SHA_256");
    return isValid
        ? Map.of("Signature", signature(request.path("Message").binaryValue()))
        : Map.of("__type", "ValidationException", "message", request.toString());
  }

  private byte[] publicKey() throws IOException {
    AlgorithmIdentifier curve =
        new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, SECObjectIdentifiers.secp256k1);
    return new SubjectPublicKeyInfo(
            curve, Sign.publicPointFromPrivate(privateKey).getEncoded(false))
        .getEncoded();
  }

  private byte[] signature(byte[] digest) throws IOException {
    ECDSASignature low = ECKeyPair.create(privateKey).sign(digest);
    BigInteger s = signatureCount++ % 2 == 0 ? Sign.CURVE_PARAMS.getN().subtract(low.s) : low.s;
    return new DERSequence(new ASN1Encodable[] {new ASN1Integer(low.r), new ASN1Integer(s)})
        .getEncoded();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
