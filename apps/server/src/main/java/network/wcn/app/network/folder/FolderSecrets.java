package network.wcn.app.network.folder;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;

/**
 * Packs the pods' files into Kubernetes Secrets. If one Secret is too small, the files that all
 * pods have in common are stored once, and the rest is spread over several.
 */
final class FolderSecrets {
  /** {@code kubectl apply} copies each object into an annotation, which may have 256 KiB. */
  private static final int MAX_SECRET_BYTES = 240 << 10;

  private static final String NAME = "wcn-folders";
  private static final String SHARED = "all";

  private final Map<String, Bytes> shared = new TreeMap<>();
  private final List<String> contents;

  /** Packs {@code pods}, which maps each pod's name to its files by name. */
  FolderSecrets(SortedMap<String, Map<String, Bytes>> pods) {
    if (pack(pods).size() > 1) {
      shared.putAll(pods.firstEntry().getValue());
      pods.values().forEach(files -> shared.entrySet().retainAll(files.entrySet()));
      shared.remove("node.env"); // A pod fails to start if it has no file of its own.
    }
    this.contents = pack(pods);
  }

  private List<String> pack(Map<String, Map<String, Bytes>> pods) {
    List<StringBuilder> secrets = new ArrayList<>(List.of(new StringBuilder()));
    shared.forEach((name, content) -> add(secrets, SHARED + "." + name, content));
    pods.forEach((pod, files) ->
        files.forEach((name, content) -> {
          if (!shared.containsKey(name)) {
            add(secrets, pod + "." + name, content);
          }
        }));
    return secrets.stream().map(StringBuilder::toString).toList();
  }

  private static void add(List<StringBuilder> secrets, String key, Bytes content) {
    String line = "\n  " + key + ": " + quotedBase64(content);
    if (!secrets.getLast().isEmpty()
        && secrets.getLast().length() + line.length() > MAX_SECRET_BYTES) {
      secrets.add(new StringBuilder());
    }
    secrets.getLast().append(line);
  }

  static String quotedBase64(Bytes content) {
    return '"' + Base64.getEncoder().encodeToString(content.unsafeArray()) + '"';
  }

  private static String name(int index) {
    return index == 0 ? NAME : NAME + "-" + (index + 1);
  }

  /** Returns the Secrets as YAML documents. */
  String secretText(String namespace) {
    return IntStream.range(0, contents.size())
        .mapToObj(index ->
            """
            apiVersion: v1
            kind: Secret
            metadata: {name: %s, namespace: "%s"}
            data:%s\
            """
                .formatted(name(index), namespace, contents.get(index)))
        .collect(Collectors.joining("\n---\n"));
  }

  /** Returns the source of a volume with all files. */
  String volume() {
    return contents.size() == 1
        ? "secret: {secretName: " + NAME + "}"
        : IntStream.range(0, contents.size())
            .mapToObj(index -> "{secret: {name: " + name(index) + "}}")
            .collect(Collectors.joining(", ", "projected: {sources: [", "]}"));
  }

  /** Returns a shell glob for the shared files, followed by a space. Empty if there are none. */
  String sharedFiles() {
    return shared.isEmpty() ? "" : "/folders/" + SHARED + ".* ";
  }
}
