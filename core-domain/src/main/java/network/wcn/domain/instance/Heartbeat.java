package network.wcn.domain.instance;

/**
 * Says that a database was in use. Its directory holds the heartbeat before anybody hears of it, so
 * a directory that lacks a heartbeat may lack the writes of that time, too.
 *
 * @param run a random number that the database server draws at each start
 * @param count of that run's heartbeats, from 1 on
 * @param ageMillis how long ago it was made; an age needs no clocks that agree
 */
public record Heartbeat(long run, long count, long ageMillis) {
  /**
   * Checks the numbers.
   *
   * @throws IllegalArgumentException if the count is not positive, or the age is negative
   */
  public Heartbeat {
    if (count < 1 || ageMillis < 0) {
      throw new IllegalArgumentException(
          "a heartbeat cannot have count " + count + " and age " + ageMillis);
    }
  }
}
