package network.wcn.arch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.Variable;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.app.node.settings.NodeSettings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks that {@code packaging/compose.yaml} sets every variable that servers require, and no
 * unknown one.
 */
class ComposeTest {
  private String compose = "";

  @BeforeEach
  void readCompose() throws IOException {
    compose = Files.readString(Path.of("../packaging/compose.yaml"));
  }

  private static Set<String> names(String pattern, String text) {
    return sorted(Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1)));
  }

  private static Set<String> sorted(Stream<String> names) {
    return names.collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  void everyRequiredVariableIsSetAndNoneIsUnknown() {
    Environment servers = new Environment(Map.of());
    NodeSettings.read(servers);
    DatabaseSettings.read(servers);

    Set<String> set = names("(?m)^ +([A-Z_]+): ", compose);

    assertEquals(
        sorted(
            servers.variables().stream()
                .filter(
                    known -> known.defaultText().equals("required") || set.contains(known.name()))
                .map(Variable::name)),
        set);
  }

  @Test
  void noContainerCanBeGivenTheFixedAddressOfTheDatabase() {
    Set<String> fixed = names("ipv4_address: ([0-9.]+)", compose);

    assertEquals(names("(?m)^  (database|node-\\d+):", compose).size(), fixed.size());
    assertTrue(fixed.contains(only("DATABASE_RPC_SERVER_ADDRESS: ([0-9.]+)")));
    fixed.forEach(each -> assertTrue(contains(only("subnet: ([0-9./]+)"), address(each)), each));
    // Podman does not start a container whose fixed address is outside such a range.
    assertFalse(compose.contains("ip_range"));
  }

  private String only(String pattern) {
    Set<String> found = names(pattern, compose);
    assertEquals(1, found.size(), pattern);
    return found.iterator().next();
  }

  private static int address(String text) {
    return ByteBuffer.wrap(Inet4Address.ofLiteral(text).getAddress()).getInt();
  }

  private static boolean contains(String cidr, int address) {
    String[] parts = cidr.split("/", -1);
    return Integer.numberOfLeadingZeros(address(parts[0]) ^ address) >= Integer.parseInt(parts[1]);
  }

  @Test
  void theExampleNamesWhatAnOperatorFillsIn() throws IOException {
    String example = Files.readString(Path.of("../packaging/env.example"));

    assertEquals(names("\\$\\{([A-Z_]+):\\?}", compose), names("(?m)^([A-Z_]+)=", example));
  }
}
