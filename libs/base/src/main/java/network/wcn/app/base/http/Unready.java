package network.wcn.app.base.http;

import java.util.Locale;

/** A reason why a server is not ready, with advice for its operator. */
public enum Unready {
  STARTING("wait a moment; if this persists, check the log"),
  RESTORING("wait until the backup is restored"),
  DRAINING("it is shutting down; start it again if that was not intended"),
  ISOLATED("run wcn node doctor: the node cannot reach the other operators or its database"),
  DB_UNREACHABLE(
      "start the database; if it is already running, run wcn node doctor to find out why it is unreachable"),
  REFILLING("wait: the database is being rebuilt from the other replicas"),
  UNFILLED(
      "the rebuild is stalled: wcn node doctor shows which operators it is waiting for. Start or"
          + " restore them, or accept the loss with wcn db release; see"
          + " docs/operate/recovery.md#rebuilding-a-database"),
  CLOCK_WRONG("set the clock: timedatectl set-ntp true"),
  CLOCK_SET_BACK(
      "the clock is behind the database's last use: set it with timedatectl set-ntp true. If it is"
          + " right now, and was ahead before, run wcn db release"),
  VIEW_STALE("run wcn node doctor: no RPC provider or voter is reachable"),
  NO_QUORUM("run wcn voter doctor: this voter cannot reach a majority"),
  DISK_FULL("delete records or add disk space: see docs/operate/disk.md"),
  OUT_OF_INODES(
      "the disk has free space but takes no new file: check its inodes with df -i, and its quota."
          + " Delete other files; deleting records does not help"),
  DISK_READ_ONLY("check the disk: dmesg shows why it is read-only"),
  DISK_FAILING("check the disk: dmesg and smartctl say what fails"),
  DISK_STALLED("check the disk and its connection: dmesg shows why I/O is hanging"),
  CORRUPT(
      "unless it repairs itself from other replicas, stop it and run wcn db salvage: see"
          + " docs/operate/recovery.md#damaged-files"),
  WRONG_DIRECTORY(
      "start the database on its own directory, or correct the node's settings: see"
          + " docs/operate/recovery.md#wrong-directories-and-copies"),
  TWIN_DATABASE(
      "stop one of the two databases, and let all nodes use the other: see"
          + " docs/operate/recovery.md#wrong-directories-and-copies"),
  NOT_LISTED(
      "its keys were rotated, or it was removed: unless it was removed, copy its directory from the"
          + " owner's directory again and restart it"),
  DB_UNCONFIRMED("wait a moment: the node is verifying the identity of its database"),
  CONNECTING(
      "wait a moment: it has just started, and has not connected to the other operators yet"),
  NETWORK_UNREACHABLE("run this server's doctor command: its reads from the network are failing");

  private final String advice;

  Unready(String advice) {
    this.advice = advice;
  }

  public String advice() {
    return advice;
  }

  /** Returns the lower-case name, as it appears in replies and metrics. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
