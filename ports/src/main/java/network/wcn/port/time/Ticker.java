package network.wcn.port.time;

/** A clock that never runs backwards, for deadlines and durations. */
public interface Ticker {
  /** Returns nanoseconds since an arbitrary instant; only differences are meaningful. */
  long nanos();

  static Ticker system() {
    return System::nanoTime;
  }
}
