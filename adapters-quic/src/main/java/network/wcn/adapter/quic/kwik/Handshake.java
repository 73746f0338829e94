package network.wcn.adapter.quic.kwik;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import network.wcn.adapter.quic.udp.QuicEngine;
import network.wcn.domain.Bytes;
import network.wcn.wire.handshake.IssuedCertificate;
import tech.kwik.agent15.TlsConstants.HandshakeType;
import tech.kwik.agent15.TlsConstants.SignatureScheme;
import tech.kwik.agent15.TlsProtocolException;
import tech.kwik.agent15.alert.DecodeErrorException;
import tech.kwik.agent15.alert.HandshakeFailureAlert;
import tech.kwik.agent15.alert.UnexpectedMessageAlert;
import tech.kwik.agent15.engine.TlsMessageParser;
import tech.kwik.agent15.extension.Extension;
import tech.kwik.agent15.extension.KeyShareExtension;
import tech.kwik.agent15.extension.SignatureAlgorithmsExtension;
import tech.kwik.agent15.extension.SupportedVersionsExtension;
import tech.kwik.agent15.handshake.CertificateRequestMessage;
import tech.kwik.agent15.handshake.CertificateVerifyMessage;
import tech.kwik.agent15.handshake.ClientHello;
import tech.kwik.agent15.handshake.EncryptedExtensions;
import tech.kwik.agent15.handshake.FinishedMessage;
import tech.kwik.agent15.handshake.HandshakeMessage;
import tech.kwik.agent15.handshake.ServerHello;
import tech.kwik.core.QuicConstants.TransportErrorCode;
import tech.kwik.core.common.EncryptionLevel;
import tech.kwik.core.frame.CryptoFrame;
import tech.kwik.core.frame.HandshakeDoneFrame;
import tech.kwik.core.impl.TransportError;

/**
 * One end of a TLS 1.3 handshake in which both ends present a certificate.
 *
 * <pre>
 * level      client                             server
 * Initial    ClientHello               -->
 * Initial                              &lt;--      ServerHello
 * Handshake                            &lt;--      EncryptedExtensions, CertificateRequest,
 *                                               Certificate, CertificateVerify, Finished
 * Handshake  Certificate,
 *            CertificateVerify, Finished -->
 * 1-RTT                                &lt;--      HANDSHAKE_DONE
 * </pre>
 *
 * <p>Any other message or order closes the connection: there is no HelloRetryRequest, no resumption
 * and no 0-RTT. The handshake only proves that the peer holds its certificate's key. The caller
 * checks the certificate and its peer ID afterwards.
 *
 * <p>The library agent15 parses and writes the messages, and {@link KeySchedule} wraps its
 * cryptography. Agent15's own state machines cannot be used: its server requests no client
 * certificate, and its client rejects this network's certificates.
 *
 * @see "docs/internals/protocol.md#quic-and-tls"
 * @see "RFC 8446 sections 2 and 4, RFC 9001 section 4"
 */
final class Handshake {
  private static final List<HandshakeType> CLIENT_MESSAGES =
      List.of(
          HandshakeType.client_hello,
          HandshakeType.certificate,
          HandshakeType.certificate_verify,
          HandshakeType.finished);

  private static final List<HandshakeType> SERVER_MESSAGES =
      List.of(
          HandshakeType.server_hello,
          HandshakeType.encrypted_extensions,
          HandshakeType.certificate_request,
          HandshakeType.certificate,
          HandshakeType.certificate_verify,
          HandshakeType.finished);

  /** The schemes that the peer may sign with. The key in its certificate determines which one. */
  private static final List<SignatureScheme> SIGNATURE_SCHEMES =
      List.of(
          SignatureScheme.ecdsa_secp256r1_sha256,
          SignatureScheme.ecdsa_secp384r1_sha384,
          SignatureScheme.ed25519,
          SignatureScheme.rsa_pss_rsae_sha256);

  private final boolean isClient;
  private final IssuedCertificate ownCertificate;
  private final TransportParameterExchange parameters;
  private final PacketProtection protection;
  private final PacketNumberSpaces spaces;
  private final LossRecovery recovery;
  private final KeySchedule keys;
  private final TlsMessageParser parser;

  /** The messages that the peer still has to send, in their order. */
  private final Queue<HandshakeType> expectedMessages;

  private CryptoStream stream;
  private Bytes peerCertificate = Bytes.empty();
  private boolean isComplete;

  /** Begins the handshake; a client queues its ClientHello. */
  Handshake(
      boolean isClient,
      IssuedCertificate ownCertificate,
      TransportParameterExchange parameters,
      PacketProtection protection,
      PacketNumberSpaces spaces,
      LossRecovery recovery) {
    this.isClient = isClient;
    this.ownCertificate = ownCertificate;
    this.parameters = parameters;
    this.protection = protection;
    this.spaces = spaces;
    this.recovery = recovery;
    this.keys = new KeySchedule(isClient);
    this.parser = new TlsMessageParser(parameters::parse);
    this.expectedMessages = new ArrayDeque<>(isClient ? SERVER_MESSAGES : CLIENT_MESSAGES);
    this.stream = new CryptoStream(spaces.get(EncryptionLevel.Initial));
    if (isClient) {
      sendClientHello();
    }
  }

  /** Returns whether the peer has proven that it holds the key of its certificate. */
  boolean isComplete() {
    return isComplete;
  }

  /** Returns the peer's certificate (DER), once the handshake is complete. */
  Optional<Bytes> peerCertificate() {
    return isComplete ? Optional.of(peerCertificate) : Optional.empty();
  }

  /**
   * Adds a CRYPTO frame, and handles every message that it completes.
   *
   * @throws TransportError if too much data is buffered
   * @throws TlsProtocolException if a message is malformed, unexpected, or fails verification
   */
  void onCrypto(CryptoFrame frame, EncryptionLevel level)
      throws TransportError, TlsProtocolException {
    if (level != stream.level()) {
      return; // A retransmission from an earlier level, or a session ticket.
    }
    for (byte[] message : stream.receive(frame)) {
      HandshakeType type = expectedMessages.poll();
      if (type == null || message[0] != type.value || level != stream.level()) {
        throw new UnexpectedMessageAlert("unexpected message of type " + message[0]);
      }
      handle(parse(type, message));
    }
  }

  private HandshakeMessage parse(HandshakeType type, byte[] message) throws TlsProtocolException {
    try {
      return type == HandshakeType.certificate
          ? SingleCertificateMessage.parse(message)
          : parser.parseHandshakeMessage(ByteBuffer.wrap(message));
    } catch (IOException e) {
      throw new DecodeErrorException("a malformed " + type + ": " + e);
    }
  }

  private void handle(HandshakeMessage message) throws TlsProtocolException {
    keys.recordPeerMessage(message);
    switch (message) {
      case ClientHello hello -> onClientHello(hello);
      case ServerHello hello -> onServerHello(hello);
      case EncryptedExtensions extensions -> parameters.accept(extensions.getExtensions());
      case CertificateRequestMessage unused -> {} // We have one certificate, and always send it.
      case SingleCertificateMessage certificate -> peerCertificate = certificate.der();
      case CertificateVerifyMessage verify -> keys.checkCertificateVerify(verify, peerCertificate);
      case FinishedMessage finished -> onFinished(finished);
      default -> throw new UnexpectedMessageAlert("unexpected " + message.getType());
    }
  }

  private void sendClientHello() {
    send(
        new ClientHello(
            QuicEngine.SERVER_NAME,
            keys.ownKeyShare(),
            /* compatibilityMode= */ false,
            List.of(KeySchedule.CIPHER_SUITE),
            SIGNATURE_SCHEMES,
            KeySchedule.GROUP,
            parameters.ownExtensions(),
            /* pskCalculator= */ null,
            ClientHello.PskKeyEstablishmentMode.none));
  }

  /** Replies to the ClientHello with all of the server's handshake messages. */
  private void onClientHello(ClientHello hello) throws TlsProtocolException {
    if (!hello.getCipherSuites().contains(KeySchedule.CIPHER_SUITE)) {
      throw new HandshakeFailureAlert("no common cipher suite");
    }
    parameters.accept(hello.getExtensions());
    HandshakeType context = HandshakeType.server_hello;
    send(
        new ServerHello(
            KeySchedule.CIPHER_SUITE,
            List.of(
                new SupportedVersionsExtension(context),
                new KeyShareExtension(keys.ownKeyShare(), KeySchedule.GROUP, context))));
    enterHandshakeLevel(hello.getExtensions());
    send(new EncryptedExtensions(parameters.ownExtensions()));
    send(new CertificateRequestMessage(new SignatureAlgorithmsExtension(SIGNATURE_SCHEMES)));
    sendAuthenticationMessages();
  }

  private void onServerHello(ServerHello hello) throws TlsProtocolException {
    if (hello.getCipherSuite() != KeySchedule.CIPHER_SUITE) {
      throw new HandshakeFailureAlert("a cipher suite that was not offered");
    }
    enterHandshakeLevel(hello.getExtensions());
  }

  private void enterHandshakeLevel(List<Extension> peerHello) throws TlsProtocolException {
    keys.deriveHandshakeSecrets(TlsExtensions.require(KeyShareExtension.class, peerHello));
    protection.installHandshakeKeys(keys, KeySchedule.CIPHER_SUITE);
    spaces.activate(EncryptionLevel.Handshake);
    stream = new CryptoStream(spaces.get(EncryptionLevel.Handshake));
  }

  /** Sends Certificate, CertificateVerify and Finished (RFC 8446 section 4.4). */
  private void sendAuthenticationMessages() throws TlsProtocolException {
    send(new SingleCertificateMessage(ownCertificate.der()));
    send(keys.certificateVerify(ownCertificate.key()));
    send(keys.finished());
  }

  private void onFinished(FinishedMessage finished) throws TlsProtocolException {
    keys.checkFinished(finished);
    if (isClient) {
      sendAuthenticationMessages();
    }
    keys.deriveApplicationSecrets();
    protection.installApplicationKeys(keys);
    spaces.activate(EncryptionLevel.App);
    isComplete = true;
    discardKeys(EncryptionLevel.Initial);
    if (!isClient) {
      discardKeys(EncryptionLevel.Handshake);
      spaces.get(EncryptionLevel.App).queue().add(new HandshakeDoneFrame(Kwik.VERSION));
    }
  }

  /**
   * Handles the server's confirmation of the handshake (RFC 9001 section 4.1.2).
   *
   * @throws TransportError if a client has sent it
   */
  void onHandshakeDone() throws TransportError {
    if (!isClient) {
      throw new TransportError(TransportErrorCode.PROTOCOL_VIOLATION, "HANDSHAKE_DONE of a client");
    }
    discardKeys(EncryptionLevel.Handshake);
  }

  private void discardKeys(EncryptionLevel level) {
    spaces.deactivate(level);
    recovery.onKeysDiscarded(level);
    protection.discardKeys(level);
  }

  private void send(HandshakeMessage message) {
    keys.recordOwnMessage(message);
    stream.send(message);
  }
}
