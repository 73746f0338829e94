package network.wcn.app.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import network.wcn.app.base.environment.Environment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class S3SettingsTest {
  @ParameterizedTest
  @CsvSource({"s3://b, ''", "s3://b/, ''", "s3://b/x/y, x/y/", "s3://b/x//, x/"})
  void aPrefixIsAFolder(String url, String prefix) {
    assertEquals(prefix, S3Settings.read(url, new Environment(Map.of())).prefix());
  }

  @Test
  void aKeyWithoutItsIdDoesNotFallBackToTheMachinesRole() {
    Environment in = new Environment(Map.of("AWS_SECRET_ACCESS_KEY", "secret"));
    S3Settings _ = S3Settings.read("s3://b", in);
    assertEquals("AWS_ACCESS_KEY_ID", in.problems().getFirst().variable());
  }
}
