package network.wcn.wire.encryption;

/**
 * In which format a client encrypts values, and which formats it reads.
 *
 * <p>Format 1 is that of the reference and of this library up to release 0.3.0. It hides a value,
 * but an operator can move it to another key, or replace it by an empty one. Format 2 binds each
 * value to its namespace, key and field. Every mode reads format 2. The modes stand in the order in
 * which programs that share a namespace move through them.
 *
 * @see "client/README.md#upgrading-encrypted-values"
 */
public enum EncryptionMode {
  /** Writes format 1, which every client reads. The default in operators' namespaces. */
  REFERENCE,

  /**
   * Writes format 2, and reads all of format 1: also empty values, which anybody can make. The
   * default in private namespaces.
   */
  LENIENT,

  /** Writes format 2, and reads format 1 unless it is empty. */
  STANDARD,

  /** Writes and reads format 2 only, so that no value can be moved. */
  STRICT
}
