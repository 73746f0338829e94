package network.wcn.app.base.http;

import java.util.Locale;

/** A reason why a server is not ready, with advice for its operator. */
public enum Unready {
  STARTING("wait a moment; if it stays so, read the log"),
  RESTORING("wait until the backup is restored"),
  DRAINING("it is ending: start it again if nobody wants that"),
  ISOLATED("run wcn node doctor: the way to other operators is cut, or to the database"),
  DB_UNREACHABLE("start the database; if it runs, wcn node doctor says what is in the way"),
  REFILLING("wait: the other operators send what the database lacks"),
  UNFILLED(
      "nobody sends what the database lacks: wcn node doctor says whom it waits for; see"
          + " docs/operate/recovery.md#rebuilding-a-database"),
  CLOCK_WRONG("set the clock: timedatectl set-ntp true"),
  VIEW_STALE("run wcn node doctor: no provider of the chain answers"),
  NO_QUORUM("run wcn voter doctor: this voter has no majority behind it"),
  DISK_FULL("make room on the disk"),
  DISK_READ_ONLY("check the disk: dmesg says why it can only be read"),
  DISK_FAILING("check the disk: dmesg and smartctl say what fails"),
  DISK_STALLED("check the disk and its link: dmesg says why calls do not return"),
  CORRUPT("see docs/operate/recovery.md#damaged-files"),
  WRONG_DIRECTORY(
      "start the database on its own directory, or correct the node's settings: see"
          + " docs/operate/recovery.md#wrong-directories-and-copies"),
  TWIN_DATABASE(
      "stop one of the two databases, and let all nodes use the other: see"
          + " docs/operate/recovery.md#wrong-directories-and-copies"),
  DB_UNCONFIRMED("wait a moment: the node has to make sure that its database is the right one"),
  CONNECTING("wait a moment: it has just started, and does not reach the other operators yet"),
  NETWORK_UNREACHABLE("run the doctor of this server: the network does not answer its reads");

  private final String advice;

  Unready(String advice) {
    this.advice = advice;
  }

  public String advice() {
    return advice;
  }

  /** Returns the name in answers: lower case. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
