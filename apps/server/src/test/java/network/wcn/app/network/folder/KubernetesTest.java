package network.wcn.app.network.folder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.wcn.app.network.Commands.wcn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

class KubernetesTest {
  @TempDir private Path out;

  private String manifest(String options) throws IOException {
    String _ = wcn("network init --out %s --kubernetes %s", out, options).done();

    return Files.readString(out.resolve("kubernetes.yaml"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void laterManifestsDeclareTheNamespaceOnlyIfTheFirstDid(boolean creates) throws IOException {
    String _ = manifest("1 --namespace shop --create-namespace=" + creates);
    NetworkDirectory directory = new NetworkDirectory(out);
    directory.save(directory.read());

    assertEquals(
        creates, Files.readString(out.resolve("kubernetes.yaml")).contains("kind: Namespace"));
  }

  @ParameterizedTest
  @CsvSource({"echo, true", "true, false", "false,", "no-such-program,"})
  void kubectlTellsWhetherANamespaceExistsOnlyIfItSucceeds(
      String program, @Nullable Boolean exists) {
    assertEquals(Optional.ofNullable(exists), new Kubectl(program).hasNamespace("shop"));
  }

  @Test
  void theManifestIsValidYamlAndHoldsTheCertificateAuthorityOfEachService() throws IOException {
    Iterable<Object> objects =
        new Load(LoadSettings.builder().build())
            .loadAllFromString(manifest("3 --gateway --relay --create-namespace"));

    List<String> authorities = new ArrayList<>();
    for (Object object : objects) {
      if (((Map<?, ?>) object).get("binaryData") instanceof Map<?, ?> files
          && files.get("ca.pem") instanceof String base64) {
        authorities.add(new String(Base64.getDecoder().decode(base64), UTF_8));
      }
    }

    assertThat(authorities).hasSize(2).allMatch(pem -> pem.startsWith("-----BEGIN CERTIFICATE"));
  }

  @Test
  void applyingAManifestStopsNoPod() throws IOException {
    assertThat(manifest("3 --create-namespace"))
        .contains("updateStrategy: {type: OnDelete, rollingUpdate: null}");
  }

  @Test
  void everyObjectOfSixtyPodsIsSmallEnoughForKubectlApply() throws IOException {
    String manifest = manifest("60 --gateway --relay --create-namespace");

    assertThat(Stream.of(manifest.split("\n---\n", -1)).map(String::length))
        .allMatch(size -> size < 250 << 10);
    assertThat(manifest.lines().map(line -> line.replaceFirst(": \".*", "").strip()))
        .contains("all.gateway.json", "wcn-59.node.env")
        .anyMatch(line -> line.contains("{secret: {name: wcn-folders-2}}"))
        .anyMatch(line -> line.contains("in /folders/all.* /folders/"));
  }
}
