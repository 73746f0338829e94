package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import network.wcn.app.network.folder.Kubectl;
import network.wcn.cli.setup.NewSecrets;
import network.wcn.harness.Extended;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Applies manifests to a real kube-apiserver on loopback. No pod runs. */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
@Extended
class KubernetesIT {
  private final int port = TestPorts.reserve(3);

  @TempDir private Path directory;

  private ProcessBuilder shell(String command) {
    return new ProcessBuilder("sh", "-ec", command).directory(directory.toFile());
  }

  private ChildProcess startEtcd() throws IOException {
    return ChildProcess.start(
        shell(
            """
            exec etcd --listen-client-urls=http://127.0.0.1:%1$d \
              --advertise-client-urls=http://127.0.0.1:%1$d --listen-peer-urls=http://127.0.0.1:%2$d
            """
                .formatted(port + 1, port + 2)));
  }

  private ChildProcess startApiServer() throws IOException, InterruptedException {
    String token = NewSecrets.bytes(16).toHex();
    Files.writeString(directory.resolve("tokens"), token + ",admin,1,system:masters");
    Files.writeString(
        directory.resolve("kubectl"),
        """
        #!/bin/sh
        exec kubectl --kubeconfig=/dev/null --server=https://127.0.0.1:%d --token=%s \
          --insecure-skip-tls-verify --cache-dir="$0.cache" "$@"
        """
            .formatted(port, token));
    ChildProcess.run(shell("chmod +x kubectl; openssl genrsa -out accounts.key"));
    return ChildProcess.start(
        shell(
            """
            exec kube-apiserver --bind-address=127.0.0.1 --secure-port=%d --cert-dir=. \
              --etcd-servers=http://127.0.0.1:%d --token-auth-file=tokens \
              --advertise-address=192.0.2.1 --endpoint-reconciler-type=none \
              --service-account-key-file=accounts.key --service-account-issuer=test \
              --service-account-signing-key-file=accounts.key
            """
                .formatted(port, port + 1)));
  }

  @Test
  void sixtyPodsComeAndGoInARestrictedNamespaceWhichKeepsItsLabel() throws Exception {
    assumeTrue(
        Stream.of("etcd", "kube-apiserver", "kubectl").allMatch(ChildProcess::isOnPath),
        "needs etcd, kube-apiserver and kubectl");
    Kubectl kubectl = new Kubectl(directory.resolve("kubectl").toString());
    try (ChildProcess _ = startEtcd();
        ChildProcess _ = startApiServer()) {
      await().until(() -> kubectl.hasNamespace("default").orElse(false));
      assertThat(kubectl.hasNamespace("shop")).contains(false);
      String _ =
          wcn(
                  "network init --kubernetes 60 --gateway --namespace shop --create-namespace=false --out %s/net",
                  directory)
              .done();

      ChildProcess.run(
          shell(
              """
              ./kubectl apply -f - <<END
              apiVersion: v1
              kind: Namespace
              metadata: {name: shop, labels: {pod-security.kubernetes.io/warn: restricted}}
              END
              ./kubectl apply --warnings-as-errors -f net/kubernetes.yaml
              ./kubectl delete --wait=false -f net/kubernetes.yaml
              ./kubectl get namespace shop --show-labels >namespace
              """));

      assertThat(directory.resolve("namespace")).content().contains("Active", "warn=restricted");
    }
  }
}
