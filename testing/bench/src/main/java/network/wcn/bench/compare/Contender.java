package network.wcn.bench.compare;

import java.util.Locale;

/** A column of the comparison: a store with five replicas on this machine. */
public enum Contender {
  /** Five of {@code wcn server}. */
  SERVER,

  /** Five operators with a database and two nodes each, and three voters. */
  SEPARATE,

  /** Five members of etcd. */
  ETCD,

  /** Five operators with a database and two nodes of the reference each. */
  REFERENCE;

  boolean takes(Load load) {
    return this != ETCD || !load.hasMaps();
  }

  /** Returns whether it compiles its code while it runs, and so needs a warm-up. */
  boolean isJava() {
    return this == SERVER || this == SEPARATE;
  }

  /** Returns the name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
