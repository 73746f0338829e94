package network.wcn.app.network;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.app.base.doctor.Checkup;
import network.wcn.cli.contract.VoterTable;
import network.wcn.port.time.WallClock;

/** Checks every machine, and asks each to try its paths to all others. */
final class NetworkDoctor {
  /** More than a machine takes to answer. */
  private static final long MAX_CLOCK_DIFFERENCE_SECONDS = 10;

  private final NetworkPlan plan;
  private final Checkup checkup = new Checkup();

  private record Port(String protocol, int number) {
    @Override
    public String toString() {
      return protocol + " " + number;
    }
  }

  /** A machine's page {@code /status/paths}, and the time here when it came. */
  private record Report(Machine machine, JsonNode page, long unixSeconds) {
    /** Returns whether the port is open; nothing if the machine has not tried it. */
    Optional<Boolean> reaches(Machine other, Port port) {
      return page.path("paths")
          .valueStream()
          .filter(path ->
              path.path("host").asText().equals(other.address().toString())
                  && path.path("protocol").asText().equalsIgnoreCase(port.protocol())
                  && path.path("port").asInt() == port.number())
          .map(path -> path.path("open").asBoolean())
          .findFirst();
    }
  }

  private NetworkDoctor(NetworkPlan plan) {
    this.plan = plan;
  }

  static Checkup examine(NetworkPlan plan) {
    NetworkDoctor doctor = new NetworkDoctor(plan);
    MachineHealth.of(plan.machines()).forEach(doctor::machine);
    doctor.voters();
    MachineHealth.atOnce(
            plan.machines(),
            machine ->
                new Report(
                    machine,
                    MachineHealth.page(machine, "/status/paths"),
                    WallClock.system().unixSeconds()))
        .stream()
        .filter(report -> report.page().has("paths"))
        .forEach(doctor::report);
    return doctor.checkup;
  }

  private void machine(MachineHealth health) {
    checkup.require(
        health.machine().host(),
        health.problem().isEmpty(),
        health.problem().orElse("ready"),
        health.answers()
            ? "wcn-server --dir " + MachineFolder.INSTALLED + " doctor there says more"
            : "start it, or open that port to this machine");
  }

  private void voters() {
    VoterTable voters = VoterTable.ask(plan.voters());
    voters.requireNetwork(plan.address());
    int count = voters.members().size();
    checkup.require(
        "voters",
        voters.advice().isEmpty(),
        count + " members",
        String.join("; ", voters.advice()));
    checkup.recommend(
        "number of voters",
        count % 2 == 1,
        count % 2 == 1 ? "odd" : "even, so no more may fail than with one less",
        "finish the command that wcn network status names");
  }

  private void report(Report report) {
    long difference = report.page().path("unix_seconds").asLong() - report.unixSeconds();
    checkup.recommend(
        "clock of " + report.machine().host(),
        Math.abs(difference) <= MAX_CLOCK_DIFFERENCE_SECONDS,
        Math.abs(difference) + " s " + (difference > 0 ? "ahead of" : "behind") + " this machine's",
        "synchronise both: timedatectl set-ntp true");
    plan.machines().stream()
        .filter(other -> !other.equals(report.machine()))
        .forEach(other -> paths(report, other));
  }

  private void paths(Report report, Machine to) {
    List<Port> ports = ports(report.machine(), to);
    List<Port> closed =
        ports.stream().filter(port -> report.reaches(to, port).equals(Optional.of(false))).toList();
    List<Port> untried = ports.stream().filter(port -> report.reaches(to, port).isEmpty()).toList();
    String path = report.machine().host() + " to " + to.host();
    if (!closed.isEmpty()) {
      checkup.require(
          path,
          false,
          "no answer at " + list(closed),
          "start " + to.host() + ", or open the firewall");
    } else {
      checkup.recommend(
          path,
          untried.isEmpty(),
          untried.isEmpty() ? list(ports) : "not tried: " + list(untried),
          report.machine().host() + " has no view that names these yet");
    }
  }

  private static List<Port> ports(Machine from, Machine to) {
    List<Port> ports = new ArrayList<>();
    ports.add(new Port("UDP", to.nodePorts().primary()));
    ports.add(new Port("UDP", to.nodePorts().secondary()));
    if (to.isVoter()) {
      ports.add(new Port("TCP", to.voter().port()));
    }
    if (to.isVoter() && from.isVoter()) {
      ports.add(new Port("TCP", to.voter().peerPort()));
    }
    return ports;
  }

  private static String list(List<Port> ports) {
    return ports.stream().map(Port::toString).collect(joining(", "));
  }
}
