package network.wcn.relay.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PushOutcomeTest {
  @ParameterizedTest(name = "{0} {1} is {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          202 | '' | sent | ''
          200 | OK | sent | ''
          202 | {"status":"SUCCESS","errors":null} | unregistered | ''
          202 | {"status":"FAILURE","errors":[{"name":"client_deleted"}]} | unregistered | ''
          202 | {"status":"FAILURE","errors":[{"name":"tenant_suspended"}]} | failed | credentials
          202 | {"status":"FAILURE","errors":[{"name":"json"}]} | failed | json
          404 | '' | failed | RELAY_PUSH_URL
          500 | {"status":"FAILURE","errors":[{"name":"ed25519"}]} | failed | public key
          502 | <html> | failed | 502
          """)
  void theBodyDecidesTheOutcome(int status, String body, String label, String advice) {
    PushOutcome outcome = PushOutcome.of(status, body);

    assertEquals(label, outcome.label());
    assertThat(outcome.problem().orElse("")).contains(advice);
  }
}
