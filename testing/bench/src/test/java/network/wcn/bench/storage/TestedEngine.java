package network.wcn.bench.storage;

/** A storage engine that {@link EngineBenchmark} measures. */
interface TestedEngine extends AutoCloseable {
  /** Returns the size of a record's value in bytes, -1 if there is none. */
  int read(int number);

  /** Stores records, all of them on stable storage when this returns. */
  void write(int[] numbers);

  @Override
  void close();
}
