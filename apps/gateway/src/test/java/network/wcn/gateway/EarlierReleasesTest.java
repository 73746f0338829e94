package network.wcn.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.wcn.app.base.environment.ConfigurationException;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Uses data and behavior of earlier gateways. Each test starts with the records that the gateway of
 * 0.5.0 stored. The fixture's columns are key, field and value in hex, and the TTL in seconds.
 */
class EarlierReleasesTest {
  private static final Path FIXTURE = Path.of("src/test/resources/gateway/records-0.5.0.csv");
  private static final Bytes OLD = Bytes.utf8("7");
  private static final Duration DAY = Duration.ofDays(1);

  private final TestGateway gateway = TestGateway.likeRedis();
  private final Records records = gateway.app.records();
  private final RespClient client;

  EarlierReleasesTest() throws IOException {
    client = gateway.connect();
    load(FIXTURE);
  }

  private void load(Path fixture) throws IOException {
    for (String line : Files.readAllLines(fixture)) {
      String[] columns = line.split(",", -1);
      long seconds = Long.parseLong(columns[3]);
      Duration ttl = seconds < 0 ? Records.UNLIMITED : Duration.ofSeconds(seconds);
      Bytes key = Bytes.fromHex(columns[0]);
      if (columns[1].isEmpty()) {
        records.set(key, Bytes.fromHex(columns[2]), ttl);
      } else {
        records.hset(key, Bytes.fromHex(columns[1]), Bytes.fromHex(columns[2]), ttl);
      }
    }
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    gateway.close();
  }

  /** Sends requests that are separated by semicolons. TTLs come back in thousands of seconds. */
  private String replies(String requests) {
    return String.join(
        " ",
        Replies.of(client, gateway.network::now, List.of(requests.split("; ", -1))).stream()
            .map(line -> line.split(" => ", 2)[1])
            .toList());
  }

  private static Bytes reserved(String restHex) {
    return Bytes.fromHex("ff77636e" + restHex);
  }

  private static String inRequest(Bytes key) {
    return key.toHex().replaceAll("..", "%$0");
  }

  private void assertOtherDatabasesAreWhole() {
    assertThat(replies("SELECT 1; DBSIZE; GET a; HGETALL h"))
        .isEqualTo("+OK :2 $one *[$f $1 $g $2]");
    assertThat(replies("HSET h new 1; TTL h; HTTL h FIELDS 1 f")).isEqualTo(":1 :7 *[:-1]");
    assertThat(replies("SELECT 15; GET a")).isEqualTo("+OK $fifteen");
  }

  @Test
  void everythingThat050StoredIsRead() {
    assertThat(replies("DBSIZE; GET a; INCR counter; GET %ffwcnx; GET %ffwcn%0fa"))
        .isEqualTo(":5 $zero :2 $escaped $escaped");
    assertThat(replies("TTL h; EXPIRE h 20000; HTTL h FIELDS 2 f own"))
        .isEqualTo(":9 :1 *[:-1 :5]");
    assertOtherDatabasesAreWhole();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "00", "0061", "1061", "ff"})
  void anUnambiguousKeyOf040IsListedAndChangedInPlace(String rest) {
    records.set(reserved(rest), OLD, DAY);
    String key = inRequest(reserved(rest));

    assertThat(replies("GET KEY; INCR KEY; DBSIZE".replace("KEY", key))).isEqualTo("$7 :8 :6");
    assertThat(replies("KEYS " + key)).contains("wcn");
    assertThat(records.get(reserved(rest)).orElseThrow().value().toUtf8()).isEqualTo("8");
    assertThat(replies("FLUSHDB; EXISTS " + key)).isEqualTo("+OK :0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0261", "6576656e74", "00ff77636e79"})
  void anAmbiguousKeyOf040IsCopiedAtItsFirstUse(String rest) {
    records.set(reserved(rest), OLD, Duration.ofMinutes(50));
    String key = inRequest(reserved(rest));

    assertThat(replies("GET KEY; INCR KEY; TTL KEY".replace("KEY", key))).isEqualTo("$7 :8 :3");
    assertThat(replies("KEYS " + key)).contains("wcn");
    assertThat(replies("DEL KEY; EXISTS KEY".replace("KEY", key))).isEqualTo(":1 :0");
    assertThat(records.get(reserved(rest)).orElseThrow().value()).isEqualTo(OLD);
  }

  @Test
  void everythingThat040StoredIsReadByItsName() throws IOException {
    var _ = replies("FLUSHALL");
    load(FIXTURE.resolveSibling("records-0.4.0.csv"));

    assertThat(replies("GET %ffwcn%01a; GET %ffwcnevent; GET %ffwcnx; GET %ffwcn%00%ffwcny"))
        .isEqualTo("$one $two $three $four");
    assertThat(replies("HGETALL %ffwcn%02h; TTL %ffwcn%01a")).isEqualTo("*[$f $1 $g $2] :50");
  }

  @Test
  void database0DoesNotSeeWhatIsWrittenToOtherDatabases() {
    var _ =
        replies(
            "SELECT 2; SET s 1; SET t 1 EX 5000; HSET h f 1; HSET i f 1; EXPIRE i 5000; SELECT 0");

    assertThat(replies("EXISTS %ffwcn%02s %ffwcn%02t %ffwcn%02h %ffwcn%02i")).isEqualTo(":0");
  }

  @Test
  void anInterruptedCopyIsRefusedAtFirstAndThenRepeated() {
    records.hset(reserved("0268"), Bytes.utf8("f"), OLD, DAY);
    records.hset(reserved("0268"), Bytes.utf8("g"), OLD, DAY);
    records.set(reserved("65ff77636e65ff77636e00ff77636e0268"), Bytes.utf8("copying"), DAY);
    records.hset(reserved("00ff77636e0268"), Bytes.utf8("f"), OLD, DAY);
    assertThat(replies("HLEN %ffwcn%02h")).startsWith("-TRYAGAIN");

    gateway.network.advance(Duration.ofSeconds(31));

    assertThat(replies("HLEN %ffwcn%02h")).isEqualTo(":2");
  }

  /** Both keys held 7. The gateway of 0.6.0 incremented the first and deleted the second. */
  @Test
  void theMarkersOf060KeepTheOriginalsHidden() throws IOException {
    load(FIXTURE.resolveSibling("records-0.6.0.csv"));

    assertThat(replies("GET %ffwcn%02a; EXISTS %ffwcn%02b; SELECT 2; GET a; GET b"))
        .isEqualTo("$8 :0 +OK $7 $7");
  }

  @Test
  void pipelinedWritesToAnAmbiguousHashKeepItsOtherFields() throws IOException {
    load(FIXTURE.resolveSibling("records-0.4.0.csv"));

    assertThat(replies("HSET KEY f 3; HSET KEY i 4; HGETALL KEY".replace("KEY", "%ffwcn%02h")))
        .isEqualTo(":0 :1 *[$f $3 $g $2 $i $4]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET %ffwcn%01a other; SET %ffwcn%01new other",
        "DEL %ffwcn%01a %ffwcn%01h %ffwcn%0fa %ffwcne%ffwcn%01h",
        "HDEL %ffwcn%01h f; EXPIRE %ffwcn%01h 5",
        "MULTI; APPEND %ffwcn%01a more; EXEC",
        "MULTI; DBSIZE; GETDEL %ffwcn%01a; EXEC",
        "SET %ffwcn%01a other; RENAME %ffwcn%01a %ffwcn%01h",
        "FLUSHDB"
      })
  void writesInDatabase0LeaveOtherDatabasesAndTtlNotesAlone(String requests) {
    assertThat(replies(requests)).doesNotContain("-");

    assertOtherDatabasesAreWhole();
  }

  @ParameterizedTest
  @ValueSource(strings = {"DEL %ffwcnx", "FLUSHDB", "EXPIRE %ffwcnx 60"})
  void aValueThat050ReplacedDoesNotComeBack(String removal) {
    records.set(reserved("78"), OLD, DAY);
    assertThat(replies("GET %ffwcnx; DBSIZE; " + removal)).startsWith("$escaped :5");

    gateway.network.advance(Duration.ofHours(1));

    assertThat(replies("EXISTS %ffwcnx")).isEqualTo(":0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GATEWAY_SEPARATE_TYPES", "GATEWAY_LEGACY_ERROR_CODES"})
  void aRemovedSettingStopsTheStartAndNamesTheUpgradeStep(String setting) {
    assertThatThrownBy(() -> new TestGateway(Map.of(setting, "true")).close())
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll(setting, "your applications", "remove the setting");
  }

  @Test
  void aStringAndAHashWithOneNameStayUsableAndCanBeSplit() {
    records.set("user", "text", DAY);
    records.hset("user", "f", "1", DAY);

    assertThat(replies("APPEND user s; HSET user g 2; GETDEL user; TYPE user; HGETALL user"))
        .isEqualTo(":5 :1 $texts +hash *[$f $1 $g $2]");
  }
}
