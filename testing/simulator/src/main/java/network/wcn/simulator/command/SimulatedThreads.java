package network.wcn.simulator.command;

import java.lang.reflect.Constructor;
import java.lang.reflect.InaccessibleObjectException;
import java.util.concurrent.Executor;
import network.wcn.simulator.world.World;

/**
 * Runs blocking code as events of a simulation, so that a seed replays it exactly.
 *
 * <p>These virtual threads have the simulation's event queue as their scheduler: one runs at a
 * time, on the simulation's own thread, until it blocks. Virtual threads that they start inherit
 * that scheduler. The code must wait only for futures that such a thread completes, never for real
 * time.
 *
 * <p>Java 25 has no public way to choose a scheduler, so this needs {@value #JAVA_OPTION}.
 */
final class SimulatedThreads {
  private static final String JAVA_OPTION = "--add-opens=java.base/java.lang=ALL-UNNAMED";

  private final World world;

  SimulatedThreads(World world) {
    this.world = world;
  }

  private static Thread.Builder builderWith(Executor scheduler) {
    try {
      Constructor<?> constructor =
          Thread.ofVirtual().getClass().getDeclaredConstructor(Executor.class);
      constructor.setAccessible(true);
      return (Thread.Builder) constructor.newInstance(scheduler);
    } catch (ReflectiveOperationException | InaccessibleObjectException e) {
      throw new IllegalStateException("the simulator needs Java 25 with " + JAVA_OPTION, e);
    }
  }

  /** Starts {@code task}. If it throws, the simulation's next event throws the same. */
  void start(Runnable task) {
    builderWith(continuation -> world.after(0, continuation))
        .start(() -> {
          try {
            task.run();
          } catch (RuntimeException | Error failure) {
            world.after(
                0,
                () -> {
                  throw failure;
                });
          }
        });
  }
}
