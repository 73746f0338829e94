package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.app.base.command.CommandException;
import org.junit.jupiter.api.Test;

class FaultInjectorTest {
  private static final int OPERATORS = 5;

  private final FakeNetwork network = new FakeNetwork();
  private final List<String> told = new ArrayList<>();
  private final FaultInjector faults = new FaultInjector(network, 7, told::add);

  /** A network of databases whose starts fail as often as a test says. */
  private static final class FakeNetwork implements FaultInjector.Network {
    private final Set<ServerName> running = new LinkedHashSet<>();
    private final List<ServerName> all =
        IntStream.rangeClosed(1, OPERATORS).mapToObj(ServerName::database).toList();
    private final Map<ServerName, Integer> failures = new HashMap<>();
    private int mostDown;

    FakeNetwork() {
      running.addAll(all);
    }

    private Set<ServerName> down() {
      return all.stream().filter(name -> !running.contains(name)).collect(Collectors.toSet());
    }

    @Override
    public List<ServerName> servers() {
      return all;
    }

    @Override
    public void kill(ServerName name) {
      if (!running.remove(name)) {
        throw new CommandException(name + " does not run");
      }
      mostDown = Math.max(mostDown, down().size());
    }

    @Override
    public void start(ServerName name) {
      int left = failures.merge(name, -1, Integer::sum);
      if (left >= 0) {
        throw new CommandException(name + " was not ready");
      }
      running.add(name);
    }
  }

  private void rounds(int count) {
    for (int i = 0; i < count; i++) {
      faults.kill();
      faults.startAgain();
    }
  }

  @Test
  void whatIsKilledRunsAgain() {
    rounds(20);
    faults.finish();

    assertEquals(Set.of(), network.down());
    assertEquals(2, network.mostDown);
    assertEquals("everything that was killed runs again", told.getLast());
  }

  @Test
  void aServerThatDoesNotRunIsLeftAloneAndTheOthersAreDealtWith() {
    ServerName broken = ServerName.database(4);
    network.running.remove(broken);

    rounds(20);
    faults.finish();

    assertEquals(Set.of(broken), network.down());
    assertTrue(told.contains("cannot kill 4/db: 4/db does not run"), told::toString);
    assertEquals("everything that was killed runs again", told.getLast());
  }

  @Test
  void aServerThatDoesNotStartAtFirstIsTriedAgainBeforeMoreAreKilled() {
    network.all.forEach(name -> network.failures.put(name, 3));

    rounds(40);
    faults.finish();

    assertEquals(Set.of(), network.down());
    assertEquals(2, network.mostDown);
    assertTrue(told.contains("cannot start 4/db: 4/db was not ready"), told::toString);
  }

  @Test
  void aServerThatNeverStartsIsNamedAtTheEndAndKeepsNoOtherDown() {
    ServerName broken = ServerName.database(4);
    network.failures.put(broken, Integer.MAX_VALUE);

    rounds(40);
    faults.finish();

    assertEquals(Set.of(broken), network.down());
    assertEquals("still down: [4/db]; start them with wcn devnet start", told.getLast());
  }
}
