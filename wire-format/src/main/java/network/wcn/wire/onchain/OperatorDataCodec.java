package network.wcn.wire.onchain;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.Labels;
import network.wcn.domain.membership.AuthorizedClient;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.DataMark;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Encodes and decodes an operator's name, nodes, clients and labels as the smart contract stores
 * them.
 *
 * <p>Writes schema 1, and also reads schema 0, which has no private addresses. Labels are appended
 * after the data, where the reference ignores them. Safe for use by many threads.
 *
 * @see "docs/internals/contract.md#operator-data"
 */
public final class OperatorDataCodec {
  private static final int WITHOUT_PRIVATE_ADDRESS = 0;
  private static final int WITH_PRIVATE_ADDRESS = 1;

  /** Distinguishes labels from other trailing bytes. */
  private static final Bytes LABELS_TAG = Bytes.utf8("L1");

  /** Precedes the key's check value. Its first byte cannot occur in a label. */
  private static final Bytes CHECK_TAG = Bytes.of((byte) 0xff).concat(Bytes.utf8("K1"));

  /**
   * Marks an operator with a single node. That node is listed twice, because the reference and
   * earlier releases treat data with fewer than two nodes as corrupted.
   */
  private static final Bytes ONE_NODE_TAG = Bytes.of((byte) 0xff).concat(Bytes.utf8("N1"));

  // A peer ID takes at least 3 bytes (length, code, digest length), a port at least 1.
  private static final int MIN_NODE_SIZE_BYTES = 3 + Ipv4Address.SIZE_BYTES + 2;
  private static final int MIN_CLIENT_SIZE_BYTES = 3 + 1;

  private final AddressCipher addresses;

  public OperatorDataCodec(ClusterKey key) {
    this.addresses = new AddressCipher(key);
  }

  /** Returns the data to write, in schema 1; the name has at most 32 bytes of UTF-8. */
  public Bytes encode(NodeOperator operator) {
    operator.requireWritable();
    boolean hasOneNode = operator.nodes().size() == 1;
    List<NodeEndpoint> listed =
        hasOneNode
            ? Collections.nCopies(NodeOperator.MIN_NODES, operator.nodes().getFirst())
            : operator.nodes();
    return PostcardWriter.encode(sink -> {
      sink.u8(WITH_PRIVATE_ADDRESS);
      sink.string(operator.name());
      sink.list(listed, (to, node) -> writeNode(to, mapAddresses(addresses::encrypt, node)));
      sink.list(operator.clients(), OperatorDataCodec::writeClient);
      if (!operator.labels().equals(Labels.NONE)) {
        sink.fixed(LABELS_TAG);
        PlacementCodec.writeLabels(sink, operator.labels());
      }
      if (hasOneNode) {
        sink.fixed(ONE_NODE_TAG);
      }
    });
  }

  /**
   * Like {@link #encode}, but appends the key's check value, with which readers detect a wrong key.
   *
   * @param maxSizeBytes the contract's size limit. The check value is omitted if it does not fit
   */
  public Bytes encodeWithKeyCheck(NodeOperator operator, int maxSizeBytes) {
    Bytes data = encode(operator);
    Bytes checked = data.concat(CHECK_TAG).concat(addresses.checkValue());
    return checked.size() <= maxSizeBytes ? checked : data;
  }

  /** Returns whether {@code data} was written with this key, or empty if it has no check value. */
  Optional<Boolean> matchesKey(Bytes data) {
    int start = keyCheckStart(data);
    return start < data.size()
        ? Optional.of(
            data.slice(start + CHECK_TAG.size(), data.size()).equals(addresses.checkValue()))
        : Optional.empty();
  }

  /** Returns where the tag of the key's check value starts, or the size of data without one. */
  private static int keyCheckStart(Bytes data) {
    int start = data.size() - AddressCipher.CHECK_VALUE_SIZE_BYTES - CHECK_TAG.size();
    return start >= 0 && data.slice(start, start + CHECK_TAG.size()).equals(CHECK_TAG)
        ? start
        : data.size();
  }

  /** Returns {@code data} with the {@link DataMark}. The key's check value stays at the end. */
  public static Bytes withDataMark(Bytes data) {
    int end = keyCheckStart(data);
    return DataMark.isIn(data)
        ? data
        : data.slice(0, end).concat(DataMark.BYTES).concat(data.slice(end, data.size()));
  }

  /** Returns {@code next} with the {@link DataMark} if the entry that it replaces has one. */
  public static OperatorEntry keepingDataMark(ContractView view, OperatorEntry next) {
    return view.entryOf(next.id()).filter(old -> DataMark.isIn(old.data())).isPresent()
        ? new OperatorEntry(next.id(), withDataMark(next.data()))
        : next;
  }

  /**
   * Returns the operator that {@code data} describes; its name may have any length.
   *
   * @throws MalformedMessageException if {@code data} is malformed, or lists too few nodes
   */
  public NodeOperator decode(OperatorId id, Bytes data) {
    PostcardReader reader = new PostcardReader(data);
    int schema = Schema.read(reader, "operator data");
    String name = reader.string();
    List<NodeEndpoint> nodes =
        reader.list(
            MIN_NODE_SIZE_BYTES, node -> mapAddresses(addresses::decrypt, readNode(node, schema)));
    List<AuthorizedClient> clients =
        reader.list(MIN_CLIENT_SIZE_BYTES, OperatorDataCodec::readClient);
    if (nodes.size() < NodeOperator.MIN_NODES) {
      throw new MalformedMessageException(
          "expected at least " + NodeOperator.MIN_NODES + " nodes, got " + nodes.size());
    }
    Bytes rest = data.slice(data.size() - reader.remaining(), data.size());
    boolean hasOneNode = hasOneNodeTag(rest) && Set.copyOf(nodes).size() == 1;
    return new NodeOperator(
        id, name, hasOneNode ? nodes.subList(0, 1) : nodes, clients, readLabels(reader));
  }

  /**
   * Returns whether {@code rest} has {@link #ONE_NODE_TAG}. Searches for the tag's first byte: the
   * tag directly follows the labels, which cannot contain that byte.
   */
  private static boolean hasOneNodeTag(Bytes rest) {
    for (int start = 0; start + ONE_NODE_TAG.size() <= rest.size(); start++) {
      if (rest.at(start) == ONE_NODE_TAG.at(0)) {
        return rest.slice(start, start + ONE_NODE_TAG.size()).equals(ONE_NODE_TAG);
      }
    }
    return false;
  }

  /**
   * Treats malformed labels as absent, because the reference accepts such data, and all nodes must
   * agree on whether it is valid.
   */
  private static Labels readLabels(PostcardReader reader) {
    int tagSize = LABELS_TAG.size();
    if (reader.remaining() < tagSize || !reader.fixed(tagSize).equals(LABELS_TAG)) {
      return Labels.NONE;
    }
    try {
      return PlacementCodec.readLabels(reader);
    } catch (MalformedMessageException | IllegalArgumentException unused) {
      return Labels.NONE;
    }
  }

  private static void writeNode(PostcardWriter sink, NodeEndpoint node) {
    sink.bytes(node.peerId().multihash());
    sink.fixed(node.address().toBytes());
    sink.option(node.privateAddress(), (option, address) -> option.fixed(address.toBytes()));
    sink.u16(node.primaryPort());
    sink.u16(node.secondaryPort());
  }

  private static NodeEndpoint readNode(PostcardReader reader, int schema) {
    return new NodeEndpoint(
        readPeerId(reader),
        readAddress(reader),
        schema == WITHOUT_PRIVATE_ADDRESS
            ? Optional.empty()
            : reader.option(OperatorDataCodec::readAddress),
        reader.u16(),
        reader.u16());
  }

  private static void writeClient(PostcardWriter sink, AuthorizedClient client) {
    sink.bytes(client.peerId().multihash());
    sink.bytes(client.namespaceIndexes());
  }

  private static AuthorizedClient readClient(PostcardReader reader) {
    return new AuthorizedClient(readPeerId(reader), reader.bytes());
  }

  private static PeerId readPeerId(PostcardReader reader) {
    Bytes multihash = reader.bytes();
    try {
      return new PeerId(multihash);
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException("not a peer ID: " + e.getMessage(), e);
    }
  }

  private static Ipv4Address readAddress(PostcardReader reader) {
    return Ipv4Address.fromBytes(reader.fixed(Ipv4Address.SIZE_BYTES));
  }

  /** Returns {@code node} with both addresses encrypted or decrypted by {@code cipher}. */
  private static NodeEndpoint mapAddresses(
      BiFunction<Ipv4Address, PeerId, Ipv4Address> cipher, NodeEndpoint node) {
    return new NodeEndpoint(
        node.peerId(),
        cipher.apply(node.address(), node.peerId()),
        node.privateAddress().map(address -> cipher.apply(address, node.peerId())),
        node.primaryPort(),
        node.secondaryPort());
  }
}
