package network.wcn.domain.identity;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.domain.Bytes;
import network.wcn.domain.Checks;
import network.wcn.domain.Sha256;

/**
 * A separate set of records, which keeps the data of different clients apart. It belongs to one
 * operator, whose clients may use it, or to whoever holds a secret key.
 *
 * @param operator the operator that owns the namespace
 * @param index which of the operator's namespaces, 0 to 255 inclusive
 */
public record Namespace(OperatorId operator, int index) {
  /** Size of the byte form: the operator's address and one byte. */
  public static final int SIZE_BYTES = OperatorId.SIZE_BYTES + 1;

  /** The namespace that all clients of a node share, if the node allows it. */
  public static final Namespace SHARED = new Namespace(OperatorId.ZERO, 0);

  /**
   * The index of private namespaces. It does not prove that a namespace is private, because
   * operators may use this index too.
   */
  private static final int PRIVATE_INDEX = 255;

  /**
   * Together with {@link #VERIFIED_PREFIX}, marks a verified namespace, so that every replica
   * recognizes one.
   */
  private static final int VERIFIED_INDEX = 254;

  private static final Bytes VERIFIED_PREFIX = Bytes.utf8("WCNV");

  /** Where nodes keep records of their own, in their operator's database: no client may use it. */
  public static final Namespace OF_NODES = new Namespace(OperatorId.ZERO, 255);

  /** Where replicas keep the Paxos promises and logs of compare-and-set: no client may use it. */
  public static final Namespace OF_BALLOTS = new Namespace(OperatorId.ZERO, 253);

  /** Where replicas keep the headers of maps: no client may use it. */
  public static final Namespace OF_MAP_HEADERS = new Namespace(OperatorId.ZERO, 252);

  private static final Pattern FORM = Pattern.compile("([^/]*)/\\+?0*([0-9]{1,3})");

  /**
   * Checks the index.
   *
   * @throws IllegalArgumentException if it is not 0 to 255
   */
  public Namespace {
    Checks.range("a namespace index", index, 255);
  }

  /**
   * Returns the private namespace of whoever holds the secret key of {@code publicKey}.
   *
   * @see "docs/internals/protocol.md#private-namespaces"
   */
  public static Namespace ofKey(Bytes publicKey) {
    Bytes hash = Sha256.of(Bytes.utf8("WCN-KEY-NS-V1"), publicKey);
    return new Namespace(new OperatorId(hash.slice(0, OperatorId.SIZE_BYTES)), PRIVATE_INDEX);
  }

  /**
   * Returns the verified namespace whose records are signed with the secret key of {@code
   * publicKey}.
   *
   * @see "docs/internals/protocol.md#verified-namespaces"
   */
  public static Namespace verifiedOfKey(Bytes publicKey) {
    Bytes hash = Sha256.of(Bytes.utf8("WCN-VERIFIED-NS-V1"), publicKey);
    Bytes address = VERIFIED_PREFIX.concat(hash).slice(0, OperatorId.SIZE_BYTES);
    return new Namespace(new OperatorId(address), VERIFIED_INDEX);
  }

  /** Returns whether this namespace holds only records that its owner has signed. */
  public boolean isVerified() {
    return index == VERIFIED_INDEX && operator.address().startsWith(VERIFIED_PREFIX);
  }

  /**
   * Reads {@code <operator address>/<index>}; the index may carry a {@code +} and leading zeros.
   *
   * @throws IllegalArgumentException if {@code text} is anything else
   * @see "docs/internals/protocol.md#identity"
   */
  public static Namespace parse(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches() || text.startsWith("0x0x") || Integer.parseInt(form.group(2)) > 255) {
      throw new IllegalArgumentException(
          "a namespace must be <operator address>/<0 to 255>, got \""
              + StrayKeys.hide(text)
              + "\"");
    }
    return new Namespace(OperatorId.parse(form.group(1)), Integer.parseInt(form.group(2)));
  }

  /**
   * Reads the 21 bytes of address and index.
   *
   * @throws IllegalArgumentException if {@code bytes} has another size
   */
  public static Namespace fromBytes(Bytes bytes) {
    Checks.size("a namespace", bytes, SIZE_BYTES);
    return new Namespace(
        new OperatorId(bytes.slice(0, OperatorId.SIZE_BYTES)),
        Byte.toUnsignedInt(bytes.at(OperatorId.SIZE_BYTES)));
  }

  public Bytes toBytes() {
    byte[] bytes = Arrays.copyOf(operator.address().unsafeArray(), SIZE_BYTES);
    bytes[OperatorId.SIZE_BYTES] = (byte) index;
    return Bytes.wrap(bytes);
  }

  @Override
  public String toString() {
    return operator + "/" + index;
  }
}
