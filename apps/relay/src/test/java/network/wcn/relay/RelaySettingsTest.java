package network.wcn.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.wcn.app.base.doctor.Checkup;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.Problem;
import network.wcn.app.base.environment.Variable;
import network.wcn.clientapp.AppNetwork;
import org.junit.jupiter.api.Test;

class RelaySettingsTest {
  private final Map<String, String> variables = AppNetwork.offlineVariables();

  private List<String> warnings() {
    Checkup checkup = new Checkup();
    RelayDoctor.addOwnFindings(RelaySettings.from(variables), checkup);
    return checkup.findings().stream()
        .filter(finding -> finding.verdict() != Checkup.Verdict.OK)
        .map(Checkup.Finding::requirement)
        .toList();
  }

  @Test
  void byDefaultNothingLeavesLoopback() {
    assertEquals(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 8080),
        RelaySettings.from(variables).wakeAddress());
    assertEquals(List.of(), warnings());
  }

  @Test
  void wrongValuesAreAllNamed() {
    variables.put("RELAY_URLS", "relay.example.org");
    variables.put("RELAY_ORIGINS", "https://*.example.org");
    variables.put("RELAY_PROXY_HEADER", "X-Real-IP:");
    variables.put("RELAY_WAKE_ADDRESS", "0.0.0.0");
    Environment in = new Environment(variables);
    var _ = RelaySettings.read(in);
    assertEquals(
        List.of("RELAY_URLS", "RELAY_ORIGINS", "RELAY_PROXY_HEADER", "RELAY_WAKE_ADDRESS"),
        in.problems().stream()
            .map(Problem::toString)
            .map(text -> text.substring(0, text.indexOf(':')))
            .toList());
  }

  @Test
  void originsAreKeptAsBrowsersSendThem() {
    variables.put(
        "RELAY_ORIGINS", "https://App.example.org:443/, http://localhost:3000 org.example.wallet");
    assertEquals(
        Set.of("https://app.example.org", "http://localhost:3000", "org.example.wallet"),
        RelaySettings.from(variables).admission().origins());
  }

  @Test
  void theDoctorWarnsOfWhatAPublicRelayLacks() {
    variables.put("RELAY_BIND_ADDRESS", "::");
    assertEquals(List.of("URLs"), warnings());
    variables.put("RELAY_URLS", "wss://relay.example.org");
    variables.put("RELAY_WAKE_ADDRESS", "127.0.0.1");
    assertEquals(List.of("projects", "wake-ups"), warnings());
  }

  @Test
  void thePageDescribesEverySettingOfTheRelay() throws IOException {
    String page = Files.readString(Path.of("../../docs/use/relay.md"));
    Environment in = new Environment(Map.of());
    var _ = RelaySettings.read(in);
    assertEquals(
        "",
        in.variables().stream()
            .map(Variable::row)
            .filter(row -> row.startsWith("| `RELAY_") && !page.contains(row + "\n"))
            .collect(Collectors.joining("\n")));
  }
}
