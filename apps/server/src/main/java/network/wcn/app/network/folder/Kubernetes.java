package network.wcn.app.network.folder;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.app.network.plan.CustomSettings;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.Pods;
import network.wcn.app.network.plan.Service;
import network.wcn.domain.Bytes;
import network.wcn.port.storage.engine.FileTree;

/** Writes {@code kubernetes.yaml} for a network whose machines are the pods of one StatefulSet. */
public record Kubernetes(NetworkDirectory directory, NetworkPlan plan) {

  private static final Pattern PLACEHOLDER = Pattern.compile("@(\\w+)@");

  static boolean hasOnlyPods(NetworkPlan plan) {
    return plan.machines().stream().map(Machine::host).allMatch(Pods::isPod);
  }

  private String namespace() {
    return Pods.namespace(plan.machines().getFirst());
  }

  private Path records(Machine machine) {
    return directory.folder(machine).resolve(FolderWriter.RECORDS);
  }

  /**
   * Restored records are too large for a Secret, so the pod waits until the owner has sent them.
   */
  private boolean awaitsRecords(Machine machine) {
    return Files.exists(records(machine));
  }

  private String apply() {
    return "  kubectl apply -f " + directory.path().resolve(NetworkDirectory.KUBERNETES);
  }

  private String namespaceNotice() {
    return plan.sharesNamespace()
        ? "If the namespace does not exist yet, run: kubectl create namespace " + namespace()
        : "The manifest creates the namespace "
            + namespace()
            + ", and kubectl delete -f deletes it with everything in it.";
  }

  List<String> start(List<Machine> machines) {
    return Stream.concat(
            Stream.of(
                namespaceNotice(),
                "Make the image wcn-server available to the cluster, and run:",
                apply()),
            machines.stream()
                .filter(this::awaitsRecords)
                .map(machine ->
                    "  kubectl -n %s exec -i wcn-%d -c settings -- sh -c 'busybox cat >sent && busybox mv sent records' <%s"
                        .formatted(namespace(), Pods.number(machine), records(machine))))
        .toList();
  }

  List<String> restart(List<Machine> machines) {
    return Stream.concat(
            Stream.of("If you have not done so yet, run:", apply()),
            machines.stream()
                .map(machine ->
                    "  kubectl -n " + namespace() + " delete pod wcn-" + Pods.number(machine)))
        .toList();
  }

  String secretText() throws IOException {
    Machine first = plan.machines().getFirst();
    FolderSecrets folders = folders();
    Map<String, Object> values =
        Map.of(
            "namespace",
            namespace(),
            "version",
            BuildVersion.current().text(),
            "pods",
            plan.machines().stream().mapToInt(Pods::number).max().orElseThrow() + 1,
            "http",
            first.nodePorts().metrics(),
            "declaration",
            plan.sharesNamespace() ? "" : namespaceObject(),
            "folders",
            folders.secretText(namespace()),
            "volume",
            folders.volume(),
            "shared",
            folders.sharedFiles(),
            "client",
            FolderSecrets.quotedBase64(
                Bytes.utf8(
                    plan.configOf(NetworkDirectory.FIRST_CLIENT).orElseThrow().secretText())));
    try (InputStream in =
        Objects.requireNonNull(Kubernetes.class.getResourceAsStream(NetworkDirectory.KUBERNETES))) {
      return PLACEHOLDER
              .matcher(Bytes.wrap(in.readAllBytes()).toUtf8())
              .replaceAll(found -> String.valueOf(values.get(found.group(1))))
          + services(first);
    }
  }

  private String namespaceObject() {
    return """
    apiVersion: v1
    kind: Namespace
    metadata: {name: "%s"}
    ---
    """
        .formatted(namespace());
  }

  private FolderSecrets folders() throws IOException {
    SortedMap<String, Map<String, Bytes>> pods = new TreeMap<>();
    for (Machine machine : plan.machines()) {
      Map<String, Bytes> files = new TreeMap<>();
      pods.put("wcn-" + Pods.number(machine), files);
      Path folder = directory.folder(machine);
      for (String name : Files.exists(folder) ? FileTree.namesIn(folder) : List.<String>of()) {
        if (name.equals(FolderWriter.RECORDS)) {
          files.put(FolderWriter.AWAITS_RECORDS, Bytes.utf8("\n"));
        } else if (Files.isRegularFile(folder.resolve(name))
            && name.matches(CustomSettings.FILE_NAME)) {
          files.put(name, Bytes.wrap(Files.readAllBytes(folder.resolve(name))));
        }
      }
    }
    return new FolderSecrets(pods);
  }

  private String services(Machine any) throws IOException {
    StringBuilder text = new StringBuilder();
    for (Service service : plan.services()) {
      text.append(service(service, any));
    }
    return text.toString();
  }

  private String service(Service service, Machine any) throws IOException {
    return
"""
---
apiVersion: v1
kind: Service
metadata: {name: wcn-%1$s, namespace: "%2$s"}
spec:
  selector: {app.kubernetes.io/name: wcn}
  ports: [{name: %1$s, port: %3$d}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: wcn-%1$s-ca, namespace: "%2$s"}
binaryData: {ca.pem: %4$s}
"""
        .formatted(
            service.text(),
            namespace(),
            service.portAt(any),
            FolderSecrets.quotedBase64(
                Bytes.utf8(ServiceCertificates.of(plan, service).authority())));
  }
}
