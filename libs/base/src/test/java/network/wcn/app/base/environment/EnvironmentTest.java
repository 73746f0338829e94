package network.wcn.app.base.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.identity.OperatorId;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvironmentTest {
  private static final String KEY = "VF6lOEYQA+/cjIHCRFMbAD9vJs/M9sAHOzI5/e30lEY=";

  /** What a server needs, as small as it can be. */
  private record Settings(int port, SecretKey key, boolean verbose) {
    static Settings from(Map<String, String> variables) {
      Environment environment = new Environment(variables);
      return environment.finish(
          new Settings(
              environment.required("PORT", SettingType.PORT, ""),
              environment.required("SECRET_KEY", SettingType.SECRET_KEY, ""),
              environment.optional("VERBOSE", SettingType.FLAG, "false", "")));
    }
  }

  private static List<String> problemsOf(Map<String, String> variables) {
    return assertThrows(ConfigurationException.class, () -> Settings.from(variables))
        .problems()
        .stream()
        .map(Problem::toString)
        .toList();
  }

  @Test
  void namesCountInAnyLetterCase() {
    Settings settings = Settings.from(Map.of("port", "3010", "Secret_Key", KEY, "VERBOSE", "true"));

    assertEquals(3010, settings.port());
    assertEquals(32, settings.key().publicKey().size());
    assertTrue(settings.verbose());
  }

  @Test
  void whatIsNotSetHasItsDefault() {
    assertFalse(Settings.from(Map.of("PORT", "0", "SECRET_KEY", KEY)).verbose());
  }

  @Test
  void everyProblemIsReportedAtOnce() {
    assertEquals(
        List.of(
            "PORT: is \"70000\"; expected an integer from 0 to 65535",
            "SECRET_KEY: is not set; expected standard base64 of 32 bytes",
            "VERBOSE: is \"yes\"; expected true or false"),
        problemsOf(Map.of("PORT", "70000", "VERBOSE", "yes")));
  }

  @Test
  void setButEmptyIsAProblemEvenWithADefault() {
    assertEquals(
        List.of("VERBOSE: is set but empty; expected true or false"),
        problemsOf(Map.of("PORT", "1", "SECRET_KEY", KEY, "VERBOSE", "")));
  }

  @Test
  void aWrongSecretIsNotPrinted() {
    String problem = problemsOf(Map.of("PORT", "1", "SECRET_KEY", "hunter2")).getFirst();

    assertFalse(problem.contains("hunter2"), problem);
    assertEquals(
        "SECRET_KEY: holds an invalid secret (not shown); expected standard base64 of 32 bytes",
        problem);
  }

  @Tag("example-keys")
  @Test
  void keysOfPublicDocumentsAreRefused() {
    for (String known :
        List.of(
            "0vr7GpjjVRl3YeUAT4OR6H0K4IcN/diinacBgbZOwJA=",
            "AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE=",
            "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=")) {
      assertEquals(
          List.of(
              "SECRET_KEY: contains a publicly known key; expected one of your own: wcn key generate"),
          problemsOf(Map.of("PORT", "1", "SECRET_KEY", known)));
    }
  }

  @Test
  void theAdviceForAKnownHexKeyMakesAnotherHexKey() {
    String known = "0x" + "07".repeat(32);

    assertTrue(ExampleKeys.contains(known));
    assertEquals("openssl rand -hex 32", ExampleKeys.commandToReplace(known));
  }

  @Test
  void aKeyWithoutPaddingIsRefused() {
    problemsOf(Map.of("PORT", "1", "SECRET_KEY", KEY.replace("=", "")));
  }

  @Test
  void aNumberIsDecimalDigitsOnly() {
    for (String text : List.of("+1", "-1", "1.0", " 1", "0x1", "\u0661", "99999999999999999999")) {
      assertEquals(1, problemsOf(Map.of("PORT", text, "SECRET_KEY", KEY)).size(), text);
    }
  }

  @Test
  void anAddressIsNeverAHostName() {
    Environment environment =
        new Environment(Map.of("A", "localhost", "B", "10.0.0.256", "C", "1.2.3", "D", "10.0.0.1"));

    environment.required("A", SettingType.IPV4_ADDRESS, "");
    environment.required("B", SettingType.IPV4_ADDRESS, "");
    environment.required("C", SettingType.IPV4_ADDRESS, "");
    assertEquals(
        "10.0.0.1", environment.required("D", SettingType.IPV4_ADDRESS, "").getHostAddress());

    int problems =
        assertThrows(ConfigurationException.class, () -> environment.finish("")).problems().size();
    assertEquals(3, problems);
  }

  @Test
  void aUrlNeedsOneOfTheSchemes() {
    SettingType<URI> kind = SettingType.url(List.of("ws", "wss"));
    Environment environment =
        new Environment(
            Map.of("A", "wss://127.0.0.1:80", "B", "ftp://x", "C", "ws:", "D", "x", "E", "//x"));

    assertEquals(80, environment.required("A", kind, "").getPort());
    environment.required("B", kind, "");
    environment.required("C", kind, "");
    environment.required("D", kind, "");
    environment.required("E", kind, "");

    ConfigurationException problems =
        assertThrows(ConfigurationException.class, () -> environment.finish(""));
    assertEquals(
        "B: holds an invalid secret (not shown); expected a URL that begins with ws:// or wss://",
        problems.problems().getFirst().toString());
    assertEquals(4, problems.problems().size());
  }

  @Test
  void durationsAreUnsigned32Bits() {
    Environment environment = new Environment(Map.of("A", "4294967295", "B", "4294967296"));

    assertEquals(
        Duration.ofMillis(4_294_967_295L), environment.required("A", SettingType.MILLIS, ""));
    environment.required("B", SettingType.MILLIS, "");

    assertThrows(ConfigurationException.class, () -> environment.finish(""));
  }

  @Test
  void anOptionalVariableMayBeAbsent() {
    assertEquals(
        Optional.empty(), new Environment(Map.of()).optional("X", SettingType.CLUSTER_KEY, ""));
  }

  @Test
  void aSecretMayStandInAFile(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("key"), KEY + "\n");

    Settings settings = Settings.from(Map.of("PORT", "1", "SECRET_KEY_FILE", file.toString()));

    assertEquals(SecretKey.parse(KEY), settings.key());
    assertTrue(
        problemsOf(Map.of("PORT", "1", "SECRET_KEY", KEY, "SECRET_KEY_FILE", "/missing"))
            .getFirst()
            .contains("is set together with SECRET_KEY"));
  }

  @Test
  void aMisspelledNameIsFound() {
    assertEquals(
        List.of("VERBOES: is not a setting; expected VERBOSE, if you meant it"),
        problemsOf(Map.of("PORT", "1", "SECRET_KEY", KEY, "VERBOES", "true", "HOME", "/root")));
  }

  @Test
  void aSecretIsNotShownAmongTheSettings() {
    Environment environment = new Environment(Map.of("SECRET_KEY", KEY));
    environment.required("SECRET_KEY", SettingType.SECRET_KEY, "");

    assertEquals("[SECRET_KEY=(secret)]", environment.variables().toString());
  }

  @Test
  void anAddressInTheWrongLetterCaseIsReadWithAWarning() {
    String typed = "0x171B9e7f91780130311491f4ea0389a439432523";
    Environment in = new Environment(Map.of("SMART_CONTRACT_ADDRESS", typed));

    OperatorId read = in.required("SMART_CONTRACT_ADDRESS", SettingType.ADDRESS, "the contract");

    assertEquals(OperatorId.parse(typed), in.finish(read));
    assertEquals(1, in.warnings().size());
    assertTrue(in.warnings().getFirst().contains("does not match its checksum"));
  }
}
