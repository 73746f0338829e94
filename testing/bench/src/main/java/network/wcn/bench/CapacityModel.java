package network.wcn.bench;

/**
 * Calculates how many operations a second a network carries until its CPUs are full.
 *
 * <p>The CPU times are measured with five operators, where every coordinator's operator is a
 * replica. With N operators it is none in (N - 5) of N cases, and then one more call goes from node
 * to node. Of a read, nodes handle eight ends of calls: that from the client, both of two calls to
 * other nodes, and one of three calls to databases. Two more make a quarter more work. For a write,
 * with 14 ends, it is less; the model takes the quarter for all operations.
 *
 * <p>Disks and bandwidth are no part of it, and it assumes that keys spread evenly.
 *
 * @param nodeMicros CPU time of all nodes together for one operation, with five operators
 * @param databaseMicros the same of all databases
 * @param nodeCores of all nodes of one operator
 * @param databaseCores of its database
 * @see "docs/reference/performance.md#capacity"
 */
record CapacityModel(double nodeMicros, double databaseMicros, int nodeCores, int databaseCores) {
  static final int MEASURED_OPERATORS = 5;

  private static final double SHARE_OF_ONE_MORE_CALL = 2.0 / 8;
  private static final double MICROS_PER_SECOND = 1e6;

  /**
   * Checks the ranges.
   *
   * @throws IllegalArgumentException if a time or a number of cores is not positive
   */
  CapacityModel {
    if (!isPositive(nodeMicros) || !isPositive(databaseMicros)) {
      throw new IllegalArgumentException(
          "CPU times are more than 0, got " + nodeMicros + " and " + databaseMicros);
    }
    if (nodeCores < 1 || databaseCores < 1) {
      throw new IllegalArgumentException(
          "cores are at least 1, got " + nodeCores + " and " + databaseCores);
    }
  }

  private static boolean isPositive(double value) {
    return Double.isFinite(value) && value > 0;
  }

  /** Returns the operations a second at which all cores of all nodes are busy. */
  double nodeLimit(int operators) {
    double noReplica = 1 - (double) MEASURED_OPERATORS / operators;
    double micros = nodeMicros * (1 + noReplica * SHARE_OF_ONE_MORE_CALL);
    return MICROS_PER_SECOND * operators * nodeCores / micros;
  }

  /** Returns the operations a second at which all cores of all databases are busy. */
  double databaseLimit(int operators) {
    return MICROS_PER_SECOND * operators * databaseCores / databaseMicros;
  }

  /** Returns the operations a second that the network carries. */
  double limit(int operators) {
    return Math.min(nodeLimit(operators), databaseLimit(operators));
  }
}
