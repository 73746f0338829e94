package network.wcn.app.network.running;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import network.wcn.app.base.doctor.Checkup;
import network.wcn.app.network.health.FailedChecks;
import network.wcn.app.network.health.MachineHealth;
import network.wcn.app.network.health.PageReader;
import network.wcn.app.network.health.VoterProblems;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.cli.contract.VoterTable;
import network.wcn.port.time.WallClock;

/** Checks every machine, and has each one test its connectivity to all others. */
public final class NetworkDoctor {
  /** The tolerated clock difference. It exceeds the time that a machine takes to reply. */
  private static final long MAX_CLOCK_DIFFERENCE_SECONDS = 10;

  private final NetworkPlan plan;
  private final Checkup checkup = new Checkup();

  private record Port(String protocol, int number) {
    @Override
    public String toString() {
      return protocol + " " + number;
    }
  }

  /**
   * A machine's connectivity report.
   *
   * @param toNodes has no paths until the machine's node has a view
   * @param unixSeconds the local time at which {@code toVoters} arrived
   */
  private record Report(Machine machine, JsonNode toNodes, JsonNode toVoters, long unixSeconds) {
    static CompletableFuture<Report> ask(Machine machine) {
      CompletableFuture<JsonNode> toNodes = PageReader.DEFAULT.read(machine, "/status/paths");
      return PageReader.DEFAULT
          .read(machine, "/status/voter-paths")
          .thenCompose(toVoters -> {
            long now = WallClock.system().unixSeconds();
            return toNodes.thenApply(page -> new Report(machine, page, toVoters, now));
          });
    }

    /** Returns whether the port is open, or empty if the machine has not tested it. */
    Optional<Boolean> reaches(Machine other, Port port) {
      return Stream.of(toNodes, toVoters)
          .flatMap(page -> page.path("paths").valueStream())
          .filter(path ->
              path.path("host").asText().equals(other.site().dialled())
                  && path.path("protocol").asText().equalsIgnoreCase(port.protocol())
                  && path.path("port").asInt() == port.number())
          .map(path -> path.path("open").asBoolean())
          .findFirst();
    }
  }

  private NetworkDoctor(NetworkPlan plan) {
    this.plan = plan;
  }

  public static Checkup examine(NetworkPlan local) {
    NetworkStatus status = NetworkStatus.askBriefly(local, PageReader.DEFAULT);
    NetworkDoctor doctor = new NetworkDoctor(status.plan());
    List<MachineHealth> machines = status.machines();
    machines.forEach(doctor::checkMachine);
    status
        .checks()
        .problemsByHost()
        .forEach((host, problems) ->
            problems.forEach(problem -> doctor.checkup.addProblem(host + ", ", problem)));
    status
        .checks()
        .uncheckedLines()
        .forEach(line -> doctor.checkup.require("checks", false, line, ""));
    status
        .unfinishedCommands()
        .forEach(line -> doctor.checkup.recommend("unfinished command", false, line, ""));
    doctor.checkVoters(status.voters(), machines);
    List<CompletableFuture<Report>> reports =
        machines.stream()
            .filter(MachineHealth::isReachable)
            .map(MachineHealth::machine)
            .map(Report::ask)
            .toList();
    reports.forEach(report -> doctor.checkReport(report.join(), status.checks()));
    return doctor.checkup;
  }

  private void checkMachine(MachineHealth health) {
    checkup.require(
        health.machine().host(),
        health.problem().isEmpty(),
        health.explainedProblem().orElse("ready"),
        health.isReachable()
            ? "run wcn-server doctor on that machine for details"
            : "start it, or open that port to this machine");
    health.repair().examine(checkup, health.machine().host() + ", ");
  }

  private void checkVoters(VoterTable voters, List<MachineHealth> machines) {
    int count = voters.members().size();
    List<String> problems = new VoterProblems(plan, voters, machines).list();
    checkup.require("voters", problems.isEmpty(), count + " members", String.join("; ", problems));
    checkup.recommend(
        "number of voters",
        count % 2 == 1,
        count % 2 == 1 ? "odd" : "even, which tolerates no more failures than one voter fewer",
        "finish the interrupted command that wcn network status shows");
  }

  private void checkReport(Report report, FailedChecks checks) {
    if (report.toVoters().has("unix_seconds")) {
      checkClock(report);
    }
    plan.machines().stream()
        .filter(other -> !other.equals(report.machine()))
        // Nodes refuse a machine that is too old, which would look like a closed port.
        .filter(other -> !checks.isTooOld(other) && !checks.isTooOld(report.machine()))
        .forEach(other -> checkPaths(report, other));
  }

  private void checkClock(Report report) {
    long difference = report.toVoters().get("unix_seconds").asLong() - report.unixSeconds();
    checkup.recommend(
        "clock of " + report.machine().host(),
        Math.abs(difference) <= MAX_CLOCK_DIFFERENCE_SECONDS,
        Math.abs(difference) + " s " + (difference > 0 ? "ahead of" : "behind") + " this machine's",
        "synchronise both: timedatectl set-ntp true");
  }

  private void checkPaths(Report report, Machine to) {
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
          "the cluster view of "
              + report.machine().host()
              + " does not list these ports yet; try again in a minute");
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
