package network.wcn.cli.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.wcn.adapter.evm.EvmContractDeployment;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.cli.Main;
import network.wcn.harness.Extended;
import network.wcn.harness.IfChanged;
import network.wcn.tck.chain.DevelopmentChain;
import network.wcn.tck.cluster.TestAccount;
import network.wcn.tck.process.ChildProcess;
import network.wcn.wire.identity.AddressChecksum;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that commands sign with a key of AWS KMS, on a real chain.
 *
 * <p>Each command is a process with an environment of its own: its only AWS endpoint is the
 * stand-in, its credentials are given, and instance metadata is off.
 */
@IfChanged({
  "adapters-evm/src/main/java/network/wcn/adapter/evm/signing",
  "apps/cli/src/main/java/network/wcn/cli/contract",
})
@Extended
class KmsSigningIT {
  private static final String VARIABLE = "WCN_CLUSTER_SMART_CONTRACT_OWNER_KMS_KEY_ARN";
  private static final String AWS_SECRET = "secret-of-this-test";
  private static final Map<String, String> CREDENTIALS =
      Map.of("AWS_ACCESS_KEY_ID", "FROMVARIABLES", "AWS_SECRET_ACCESS_KEY", AWS_SECRET);

  private final DevelopmentChain chain =
      DevelopmentChain.start(Path.of(System.getProperty("wcn.root", "../..")));
  private final KmsStandIn kms = new KmsStandIn(TestAccount.OWNER.privateKeyHex());

  @TempDir private Path directory = Path.of("");

  KmsSigningIT() throws IOException {}

  @AfterEach
  void stop() {
    kms.close();
    chain.close();
  }

  /** Runs a command, checks its exit status, and returns what it printed. */
  private String run(int status, Map<String, String> variables, List<String> arguments)
      throws IOException, InterruptedException {
    ProcessBuilder command = ChildProcess.java(Main.class, arguments.toArray(String[]::new));
    Map<String, String> environment = command.environment();
    environment.clear();
    environment.put("AWS_ENDPOINT_URL", kms.url());
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    environment.put("AWS_CONFIG_FILE", directory.resolve("config").toString());
    environment.put("AWS_SHARED_CREDENTIALS_FILE", directory.resolve("credentials").toString());
    environment.put("OPTIMISM_RPC_PROVIDER_URL", chain.webSocketUrl().toString());
    environment.put("WCN_CLUSTER_SMART_CONTRACT_ENCRYPTION_KEY", "42".repeat(32));
    environment.putAll(variables);
    try (ChildProcess process = ChildProcess.start(command)) {
      int actual = process.awaitExit();
      String printed = String.join("\n", process.lines());
      assertEquals(status, actual, printed);
      assertFalse(printed.contains(AWS_SECRET), printed);
      return printed;
    }
  }

  private static List<String> deployWith(String arn) {
    List<String> arguments =
        new ArrayList<>(List.of("admin", "deploy", "-y", "--kms-key-arn", arn));
    TestAccount.ALL.subList(1, 6).forEach(each -> arguments.add("--operator=" + each.id()));
    return arguments;
  }

  private void assertSignedRequest(String accessKey) {
    String authorization = kms.authorizations().getLast();
    assertTrue(
        authorization.matches(
            "AWS4-HMAC-SHA256 Credential=" + accessKey + "/\\d+/eu-central-1/kms/aws4_request,.*"),
        authorization);
  }

  @Test
  void theOwnerSignsByOptionAndByVariableWithAnyCredentials() throws Exception {
    String contract = EvmContractDeployment.firstContract(TestAccount.OWNER.id()).toString();

    String deployed = run(ExitStatus.DONE, CREDENTIALS, deployWith(KmsStandIn.KEY));

    assertTrue(
        deployed.contains("Smart-contract address: " + AddressChecksum.addTo(contract)), deployed);
    assertSignedRequest("FROMVARIABLES");

    Files.writeString(
        directory.resolve("credentials"),
        "[owner]\naws_access_key_id = FROMPROFILE\naws_secret_access_key = " + AWS_SECRET + "\n");
    Map<String, String> variables = new HashMap<>();
    variables.put("AWS_PROFILE", "owner");
    variables.put("AWS_REGION", "us-east-1");
    variables.put(VARIABLE, KmsStandIn.KEY);
    variables.put("WCN_CLUSTER_SMART_CONTRACT_ADDRESS", contract);

    String changed =
        run(
            ExitStatus.DONE,
            variables,
            List.of("admin", "--drop-in", "settings", "set", "-y", "--clock-skew-ms", "700"));

    assertTrue(changed.contains("Done by transaction 0x"), changed);
    assertSignedRequest("FROMPROFILE");
  }

  @Test
  void aKeyOfAnotherKindIsNamed() throws Exception {
    String printed = run(ExitStatus.FAILED, CREDENTIALS, deployWith(KmsStandIn.RSA_KEY));

    assertTrue(printed.contains("is RSA_2048 for SIGN_VERIFY; an account needs ECC_SECG"), printed);
  }

  @Test
  void aMissingPermissionIsNamedAndNothingIsSent() throws Exception {
    String printed = run(ExitStatus.FAILED, CREDENTIALS, deployWith(KmsStandIn.READ_ONLY_KEY));

    assertTrue(printed.contains("nothing was sent: AWS refuses kms:Sign of arn:aws:kms:"), printed);
    assertTrue(printed.contains("AccessDeniedException: no policy allows it"), printed);
  }
}
