package network.wcn.domain.usage;

import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;

/** Clients and operations for the tests of this package. */
final class Examples {
  static final RecordVersion VERSION = new RecordVersion(1);
  static final Bytes KEY = Bytes.utf8("key");

  private Examples() {}

  static Namespace namespace(int number) {
    return Namespace.ofKey(Bytes.utf8("key " + number));
  }

  static PeerId peer(int number) {
    return new PeerId(Bytes.fromHex("002408011220" + "%064x".formatted(number)));
  }

  static ClientQuota client(int number, int namespace, long maxBytes, int maxRate) {
    return new ClientQuota(
        "client" + number, peer(number), namespace(namespace), maxBytes, maxRate);
  }

  static Operation.Set set(int namespace) {
    return new Operation.Set(namespace(namespace), KEY, KEY, Expiration.NEVER, VERSION);
  }
}
