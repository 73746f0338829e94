package network.wcn.tck.process;

/**
 * Starts another JVM like this one.
 *
 * @deprecated use {@link ChildProcess#java}
 */
@Deprecated
public final class ChildJvm {
  private ChildJvm() {}

  public static ProcessBuilder builder(Class<?> main, String... arguments) {
    return ChildProcess.java(main, arguments).redirectErrorStream(true);
  }
}
