package network.wcn.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.Variable;
import org.junit.jupiter.api.Test;

class GatewayPageTest {
  @Test
  void thePagesDescribeEveryVariableAsTheCodeDoes() throws IOException {
    String pages =
        Files.readString(Path.of("../../docs/use/redis.md"))
            + Files.readString(Path.of("../../docs/reference/settings.md"));
    Environment in = new Environment(Map.of());
    GatewaySettings _ = GatewaySettings.read(in);
    assertEquals(
        "",
        in.variables().stream()
            .map(Variable::row)
            .filter(row -> !pages.contains(row + "\n"))
            .collect(Collectors.joining("\n")));
  }
}
