package network.wcn.gateway.resp;

import java.util.List;
import network.wcn.domain.Bytes;

/** What a client has sent. */
public sealed interface Request {
  /**
   * A command's name and its arguments.
   *
   * @param sizeBytes the memory that was reserved for them
   */
  record Words(List<Bytes> words, long sizeBytes) implements Request {}

  /** Bytes that break the protocol or a limit. Nothing follows. */
  record Malformed(String reason) implements Request {}
}
