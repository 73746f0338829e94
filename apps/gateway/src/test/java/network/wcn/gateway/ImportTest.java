package network.wcn.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.client.Records;
import org.apache.commons.io.input.CircularInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports files that other programs or people have written. */
class ImportTest {
  private static final long FUTURE = 4_000_000_000_000L;
  private static final long PAST = 1_000_000_000_000L;

  @AutoClose private final TestGateway gateway = TestGateway.likeRedis();
  private final StringWriter printed = new StringWriter();
  @TempDir private Path directory;

  private int importLines(List<String> lines, String... options) throws IOException {
    Path file = Files.write(directory.resolve("in.jsonl"), lines);
    return CopyTest.run(
        gateway, printed, Stream.concat(Stream.of("import", file), Stream.of(options)).toArray());
  }

  private String call(String command) throws IOException {
    try (RespClient client = gateway.connect()) {
      return client.call(command);
    }
  }

  private static String field(String key, int number, long expiry) {
    return "{\"key\":\"%s\",\"field\":\"%d\",\"value\":\"v\"%s}"
        .formatted(key, number, expiry == 0 ? "" : ",\"expires_at_ms\":" + expiry);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1, 0", "0, 2100", "1, 2100"})
  void anyLineOfAHashCanBringItsTtl(int lineWithTtl, int linesBetween) throws IOException {
    List<String> lines = new ArrayList<>();
    for (int line = 0; line < 2; line++) {
      lines.add(field("live", line, line == lineWithTtl ? FUTURE : 0));
      lines.add(field("expired", line, line == lineWithTtl ? PAST : 0));
      IntStream.range(0, line == 0 ? linesBetween : 0)
          .forEach(i -> lines.add(field("other", i, 0)));
    }

    assertEquals(0, importLines(lines, "--verify"), printed::toString);

    assertEquals(":2", call("HLEN live"));
    assertEquals(":" + FUTURE, call("PEXPIRETIME live"));
    assertEquals(":0", call("EXISTS expired"));
  }

  /** A repeated import skips a key that has expired meanwhile, so it cannot add the TTL. */
  @ParameterizedTest
  @ValueSource(strings = {"\"value\":\"v\",\"field\"", "\"member\""})
  void anInterruptedImportLeavesNoKeyWithoutItsTtl(String kind) throws IOException {
    Stream<String> lines =
        IntStream.range(0, 2100)
            .mapToObj(
                i -> "{\"key\":\"k\",%s:\"%d\",\"expires_at_ms\":%d}".formatted(kind, i, FUTURE));

    assertEquals(1, importLines(Stream.concat(lines, Stream.of("{\"key")).toList()));

    assertEquals(":" + FUTURE, call("PEXPIRETIME k"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"SET a old | \"field\":\"f\", | +string", "HSET a f old | '' | +hash"})
  void aKeyOfAnotherTypeIsSkipped(String write, String field, String type) throws IOException {
    String _ = call(write);

    assertEquals(1, importLines(List.of("{\"key\":\"a\",%s\"value\":\"new\"}".formatted(field))));

    assertThat(printed.toString()).contains("WRONGTYPE");
    assertEquals(type, call("TYPE a"));
  }

  @Test
  void aFieldThatIsTooLargeForAnAtomicStepGetsTheTtlOfItsHash() throws IOException {
    String line = field("h", 0, FUTURE).replace("\"v\"", '"' + "v".repeat((8 << 20) - 2048) + '"');

    assertEquals(0, importLines(List.of(line), "--verify"), printed::toString);

    assertEquals(":" + FUTURE, call("PEXPIRETIME h"));
  }

  /** Returns a hash that needs two batches, and whose last line has its TTL. */
  private static List<String> largeHash(long expiry) {
    return IntStream.rangeClosed(1, 2100)
        .mapToObj(number -> field("large", number, number == 2100 ? expiry : 0))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(longs = {FUTURE, PAST})
  void aLargeHashWhoseLastLineHasItsTtlIsVerified(long expiry) throws IOException {
    assertEquals(0, importLines(largeHash(expiry), "--verify"), printed::toString);

    assertThat(printed.toString()).contains((expiry == PAST ? 0 : 2100) + " verified, 0 different");
  }

  @Test
  void realDifferencesOfSuchAHashAreListed() throws IOException {
    assertEquals(0, importLines(largeHash(FUTURE)));
    assertEquals(":1", call("HDEL large 1"));
    assertEquals("*[:1]", call("HEXPIRE large 1000 FIELDS 1 2"));

    assertEquals(1, importLines(largeHash(FUTURE), "--verify-only"));
    assertThat(printed.toString())
        .contains(
            "{\"key\":\"large\",\"field\":\"1\",\"differs\":\"missing\"}",
            "{\"key\":\"large\",\"field\":\"2\",\"differs\":\"TTL\"}",
            "2098 verified, 2 different");

    assertEquals(1, importLines(largeHash(0), "--verify-only"));
    assertThat(printed.toString()).contains("; 0 verified, 2100 different");
  }

  @Test
  void missingFieldsWhoseNamesExceedTheMemoryLimitShareOneLine() throws IOException {
    String name = "n".repeat(6 << 20);
    List<String> lines =
        IntStream.range(0, 4)
            .mapToObj(i -> "{\"key\":\"h\",\"field\":\"%d%s\",\"value\":\"v\"}".formatted(i, name))
            .toList();

    assertEquals(1, importLines(lines, "--verify-only"));

    assertThat(printed.toString().lines().filter(line -> line.length() < 1000))
        .contains("{\"key\":\"h\",\"differs\":\"missing\"}")
        .anyMatch(line -> line.endsWith("0 verified, 4 different"));
  }

  @Test
  void anExpiredHashInTheFileDoesNotDeleteAnExistingOne() throws IOException {
    assertEquals(":1", call("HSET h mine v"));

    assertEquals(0, importLines(List.of(field("h", 0, 0), field("h", 1, PAST))));

    assertEquals(":1", call("HLEN h"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "value | xxx",
        "value | \uD83D\uDE00",
        "value | \\ud83d\\ude00\\\"",
        "value_base64 | AAA\\/"
      })
  void aHugeValueIsSkippedByName(String member, String unit) throws IOException {
    String huge = "{\"%s\":\"%s\",\"key\":\"huge\"}".formatted(member, unit.repeat(7_000_000));

    assertEquals(1, importLines(List.of(huge, "{\"key\":\"after\",\"value\":\"1\"}")));

    assertThat(printed.toString()).contains("{\"key\":\"huge\",\"skipped\":\"larger than 8 MiB\"}");
    assertEquals("$1", call("GET after"));
  }

  @Test
  void anEndlessValueStopsTheImportAtItsLine() throws IOException {
    InputStream original = System.in;
    byte[] start = "{\"key\":\"before\",\"value\":\"1\"}\n{\"value\":\"".getBytes(UTF_8);
    try (InputStream endless =
        new SequenceInputStream(
            new ByteArrayInputStream(start),
            new CircularInputStream(new byte[] {'x'}, /* targetByteCount= */ -1))) {
      System.setIn(endless);
      assertEquals(1, CopyTest.run(gateway, printed, "import", "-"));
    } finally {
      System.setIn(original);
    }

    assertThat(printed.toString()).contains("standard input:2: has a value that is too large");
  }

  @Test
  void aDashReadsStandardInput() throws IOException {
    InputStream original = System.in;
    try (InputStream file = Files.newInputStream(CopyTest.FORMAT_2)) {
      System.setIn(file);
      assertEquals(2, CopyTest.run(gateway, printed, "import", "-", "--verify"));
      assertEquals(0, CopyTest.run(gateway, printed, "import", "-"), printed::toString);
    } finally {
      System.setIn(original);
    }

    assertEquals(":2", call("SCARD tags"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anExistingHashTakesTheTtlOfItsCopyWithTheFirstFields(boolean hasAtomicKeys)
      throws IOException {
    gateway.network.setAtomicKeys(hasAtomicKeys);
    long soon = System.currentTimeMillis() + 600_000;
    assertEquals(0, importLines(List.of(field("renewed", 0, soon), field("persisted", 0, soon))));
    Stream<String> renewed = IntStream.range(0, 2000).mapToObj(i -> field("renewed", i, FUTURE));

    assertEquals(1, importLines(Stream.concat(renewed, Stream.of("{\"key")).toList()));
    assertEquals(0, importLines(List.of(field("persisted", 0, 0))));

    gateway.network.advance(Duration.ofHours(1));
    Records records = gateway.app.records();
    assertEquals(List.of(2000L, 1L), List.of(records.hcard("renewed"), records.hcard("persisted")));
  }

  @ParameterizedTest
  @CsvSource({
    "0 1 2 3, ",
    "0 1 2 3 0 1 2 3, ",
    "1 2, ",
    "0 1, its end is missing",
    "2 3, its beginning is missing",
    "0 1 0 1 2 3, its end is missing"
  })
  void aPartOfAnExportIsNeitherImportedNorVerified(String lineNumbers, @Nullable String problem)
      throws IOException {
    List<String> export = Files.readAllLines(CopyTest.FORMAT_3);
    List<String> part =
        Stream.of(lineNumbers.split(" ", -1)).map(Integer::valueOf).map(export::get).toList();
    assertEquals(0, importLines(export), printed::toString);

    assertEquals(problem == null ? 0 : 1, importLines(part));
    assertEquals(problem == null ? 0 : 1, importLines(part, "--verify-only"));
    assertThat(printed.toString()).contains(problem == null ? "2 strings" : problem);
  }

  @Test
  void anExportThatWasCutBeforeItsFirstLineIsNeitherImportedNorVerified() throws IOException {
    assertEquals(1, importLines(List.of()));
    assertEquals(1, importLines(List.of(), "--verify-only"));
    assertThat(printed.toString()).contains("it is empty");
  }
}
