package network.wcn.bench.compare;

import java.util.Locale;

/** A column of the comparison: a store on this machine. */
public enum Contender {
  /** Five {@code wcn server} processes. */
  SERVER,

  /** Five operators with a database and two nodes each, and three voters. */
  SEPARATE,

  /** Five members of etcd. */
  ETCD,

  /** Five operators that run the reference, with a database and two nodes each. */
  REFERENCE,
  /** One {@code wcn server}, called through its gateway. */
  GATEWAY_1,
  /** One Valkey server. */
  VALKEY,
  /** One Kvrocks server. */
  KVROCKS,
  /** Three {@code wcn server} processes, called through their gateways. */
  GATEWAY_3,
  /** Three nodes of Cassandra. */
  CASSANDRA;

  boolean supports(Load load) {
    if (load.isOnlyForRedis()) {
      // An endless script makes Valkey and Kvrocks stop serving other commands.
      return this == GATEWAY_1
          || this == GATEWAY_3
          || ((this == VALKEY || this == KVROCKS) && load != Load.READS_BESIDE_SCRIPTS);
    }
    return switch (this) {
      case SERVER, SEPARATE -> true;
      case REFERENCE -> !load.isLocks();
      case ETCD, GATEWAY_1, VALKEY, KVROCKS, GATEWAY_3, CASSANDRA -> !load.hasMaps();
    };
  }

  boolean hasGoClient() {
    return this != SERVER && this != SEPARATE && this != REFERENCE;
  }

  /** Returns whether the store runs on a JVM, and therefore needs a warm-up. */
  boolean isJava() {
    return this != ETCD && this != REFERENCE && this != VALKEY && this != KVROCKS;
  }

  /** Returns the name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
