package network.wcn.simulator.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import network.wcn.domain.identity.Namespace;
import network.wcn.simulator.run.Conditions;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.spec.KeyType;
import network.wcn.simulator.world.SimulatedChain;
import network.wcn.simulator.world.World;
import org.junit.jupiter.api.Test;

class GeneratedCommandsTest {
  private static final int STEPS_PER_KEY = 1_000;

  private final World world =
      new World(
          1,
          SimulationSettings.DEFAULT.withOperators(1),
          World.Kind.KEYS,
          Conditions.ofCommands(1, Set.of()));
  private final SimulatedThreads threads = new SimulatedThreads(world);
  private final SplittableRandom random = new SplittableRandom(1);
  private final Application application =
      new Application("gateway", world, threads, 0, random.split());
  private final Set<String> answered = new TreeSet<>();
  private final List<String> served = new ArrayList<>();

  private KeyUse useOfAllCommands(KeyType type) {
    return new KeyUse(
        type,
        /* hasTtls= */ true,
        /* hasFieldTtls= */ true,
        /* hasJavaClients= */ false,
        /* hasAbandonedWrites= */ false,
        Generator.Ttls.draw(random),
        Template.ALL.stream()
            .filter(each -> each.type() == type || each.type() == KeyType.NONE)
            .toList());
  }

  private void runAllSteps() {
    Iterator<Namespace> namespaces = SimulatedChain.NAMESPACES.iterator();
    for (KeyType type : List.of(KeyType.STRING, KeyType.HASH, KeyType.SET, KeyType.ZSET)) {
      KeyUse use = useOfAllCommands(type);
      TestedKey key = new TestedKey(world, namespaces.next(), use);
      Gateway gateway = key.gatewayOf(application);
      for (int step = 0; step < STEPS_PER_KEY; step++) {
        Generator generator = new Generator(random, application.unixMillis(), use.ttls());
        Step next =
            use.drawStep(
                generator, new KeyUse.Features(/* hasAtomicKeys= */ true, /* fitsOneStep= */ true));
        boolean _ = key.run(application, gateway, next, Guarantee.COMMANDS_MATCH_THE_MODEL);
      }
      key.check();
      answered.addAll(gateway.answeredCommands);
    }
    Gateway any = application.open(SimulatedChain.NAMESPACES.getFirst(), new Application.TimeLog());
    Replies.elements(any.connect().send(List.of("COMMAND", "LIST")))
        .forEach(name -> served.add(Replies.text(name).toUpperCase(Locale.ROOT)));
  }

  @Test
  void everyCommandThatTheGatewayServesIsGeneratedAndAnswered() {
    world.network.heal();
    threads.start(this::runAllSteps);
    while (served.isEmpty()) {
      world.pass(World.SECOND);
    }

    // Pub/sub uses no key of the model. It consists of atomic updates and a watch.
    served.removeIf(name -> name.matches(".*(SUBSCRIBE|PUBLISH|PUBSUB)"));
    assertThat(answered).containsAll(served);
  }
}
