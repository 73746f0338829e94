package network.wcn.app.network.plan;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The host names of machines that are the pods of one Kubernetes StatefulSet. */
public final class Pods {
  private static final String NAMESPACE = "[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?";
  private static final Pattern POD =
      Pattern.compile("wcn-(0|[1-9]\\d{0,2})\\.wcn\\.(" + NAMESPACE + ")\\.svc");

  private Pods() {}

  public static boolean isPod(String host) {
    return POD.matcher(host).matches();
  }

  /** Returns the names of the first pods, or throws {@link IllegalArgumentException}. */
  public static List<String> hosts(String namespace, int count) {
    if (!namespace.matches(NAMESPACE)) {
      throw new IllegalArgumentException(
          "a namespace can have up to 63 lower-case letters, digits and hyphens, got \""
              + namespace
              + "\"");
    }
    return IntStream.range(0, count)
        .mapToObj(number -> "wcn-" + number + ".wcn." + namespace + ".svc")
        .toList();
  }

  public static int number(Machine machine) {
    return Integer.parseInt(POD.matcher(machine.host()).replaceFirst("$1"));
  }

  /** Returns the name of the Service in front of a pod's relay or gateway. */
  static String hostOf(Service service, String pod) {
    return POD.matcher(pod).replaceFirst("wcn-" + service.text() + ".$2.svc");
  }

  public static String namespace(Machine machine) {
    return POD.matcher(machine.host()).replaceFirst("$2");
  }
}
