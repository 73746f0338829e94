package network.wcn.app.base.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Instant;
import network.wcn.domain.release.Release;
import org.junit.jupiter.api.Test;

class ReleaseAdviceTest {
  private static final String FINALIZED = "{\"finalized\":\"0.7.0\"}";

  private static String server(String version) {
    return "{\"ready\":true,\"version\":\"" + version + "\"}";
  }

  private static ReleaseAdvice adviceOn(String release, String node, String database)
      throws IOException {
    return new ReleaseAdvice(
        new ObjectMapper()
            .readTree(
                "{\"release\":%s,\"operators\":[{\"nodes\":[%s],\"database\":%s}]}"
                    .formatted(release, node, database)));
  }

  @Test
  void theOwnerIsRemindedOnceAllServersRunANewRelease() throws IOException {
    assertThat(adviceOn(FINALIZED, server("0.8.1"), server("0.8.0")).toFinalize())
        .contains(new Release(0, 8, 0));
  }

  @Test
  void thereIsNoReminderDuringAnUpgradeOrForAPatchRelease() throws IOException {
    assertThat(adviceOn(FINALIZED, server("0.8.0"), server("0.7.0")).toFinalize()).isEmpty();
    assertThat(adviceOn(FINALIZED, server("0.7.1"), server("0.7.1")).toFinalize()).isEmpty();
  }

  @Test
  void thereIsNoReminderWhileAServerIsDownOrRunsTheReference() throws IOException {
    assertThat(adviceOn("{}", server("0.8.0"), "{}").toFinalize()).isEmpty();
    assertThat(adviceOn("{}", server("0.8.0"), "{\"version\":\"0.8.0\"}").toFinalize()).isEmpty();
  }

  @Test
  void anOperatorIsToldToUpgradeItsOldestServer() throws IOException {
    ReleaseAdvice advice =
        adviceOn(
            "{\"required\":\"0.8.0\",\"required_by\":\"2027-03-01T00:00:00Z\"}",
            server("0.8.0"),
            server("0.7.0"));
    var operator = advice.page().at("/operators/0");

    assertThat(advice.upgradeOf(operator, Instant.parse("2027-02-28T23:59:59Z")))
        .contains("upgrade from 0.7.0: the network requires release 0.8.0 by 2027-03-01T00:00:00Z");
    assertThat(advice.upgradeOf(operator, Instant.parse("2027-03-01T00:00:00Z")).orElseThrow())
        .contains("since 2027-03-01");
  }
}
