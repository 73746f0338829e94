package network.wcn.adapter.raft;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import network.wcn.port.cluster.ChainException;
import network.wcn.wire.MalformedMessageException;

/** Sends requests to one voter, over a pool of connections. Thread-safe. */
public final class VoterLink implements AutoCloseable {
  /** Longer than a voter waits for a majority, or for an event. */
  private static final int TIMEOUT_MILLIS = 5_000;

  private final VoterAddress address;
  private final SSLContext tls;
  private final Queue<Socket> idle = new ConcurrentLinkedQueue<>();
  private volatile boolean isClosed;

  private VoterLink(VoterAddress address, SSLContext tls) {
    this.address = address;
    this.tls = tls;
  }

  static VoterLink to(VoterAddress address) {
    return new VoterLink(address, new PeerTls(address.peer()::equals).context());
  }

  /**
   * Requests a voter's status.
   *
   * @throws ChainException if it does not answer, or its key differs from the one in its address
   */
  public static VoterStatus statusOf(VoterAddress voter) {
    try (VoterLink link = to(voter)) {
      if (link.ask(new Request.Inspect()) instanceof Reply.Inspection(VoterStatus status)) {
        return status;
      }
      throw new IOException("it did not report its status");
    } catch (IOException e) {
      throw new ChainException(voter.hostAndPort() + ": " + reason(e), e);
    }
  }

  /**
   * Returns the newest view that one voter has, whether or not a majority is behind it.
   *
   * @throws ChainException if it does not answer, or has no view
   */
  public static ViewBackup exportOf(VoterAddress voter) {
    try (VoterLink link = to(voter)) {
      return switch (link.ask(new Request.Export())) {
        case Reply.Exported(ViewBackup backup) -> backup;
        case Reply.NoNetwork _ -> throw new IOException("it has no network");
        default -> throw new IOException("it did not send its view");
      };
    } catch (IOException e) {
      throw new ChainException(voter.hostAndPort() + ": " + reason(e), e);
    }
  }

  static String reason(Exception failure) {
    return failure instanceof UnknownHostException
        ? "the name does not resolve"
        : Objects.requireNonNullElse(failure.getMessage(), "the connection ended");
  }

  Reply ask(Request request) throws IOException {
    Socket pooled = idle.poll();
    if (pooled != null) {
      try {
        return ask(pooled, request);
      } catch (SocketTimeoutException e) {
        throw e;
      } catch (IOException _) {
        // The voter closes idle connections. Every request is safe to retry.
        discardIdle();
      }
    }
    return ask(connect(), request);
  }

  private Reply ask(Socket socket, Request request) throws IOException {
    try {
      Frames.write(socket, request::write);
      Reply reply =
          LedgerCodec.decode(
              Frames.readContent(socket, Frames.readSize(socket), Reply.MAX_BYTES), Reply::read);
      idle.add(socket);
      if (isClosed) {
        discardIdle();
      }
      return reply;
    } catch (IOException | MalformedMessageException e) {
      Frames.discard(socket);
      throw e instanceof IOException io
          ? io
          : new IOException("a malformed reply: " + e.getMessage(), e);
    }
  }

  private Socket connect() throws IOException {
    SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket();
    try {
      socket.setEnabledProtocols(new String[] {PeerTls.PROTOCOL});
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
      return socket;
    } catch (IOException e) {
      Frames.discard(socket);
      throw e;
    }
  }

  private void discardIdle() {
    for (Socket socket = idle.poll(); socket != null; socket = idle.poll()) {
      Frames.discard(socket);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    discardIdle();
  }

  @Override
  public String toString() {
    return address.hostAndPort();
  }
}
