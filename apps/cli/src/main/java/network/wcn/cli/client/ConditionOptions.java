package network.wcn.cli.client;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.client.OperationException;
import network.wcn.client.RecordHandle;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordVersion;
import picocli.CommandLine.Option;

/** The options that make a write conditional. */
class ConditionOptions {
  @Option(
      names = "--if-version",
      paramLabel = "VERSION",
      description =
          "Compare-and-set: write only if the record still has this version. A read with"
              + " --json shows the version.")
  Optional<Long> version = Optional.empty();

  /** Those of a write that stores a value. */
  static final class OfSet extends ConditionOptions {
    @Option(
        names = "--if-absent",
        description = "Compare-and-set: write only if the record does not exist.")
    private boolean ifAbsent;

    /** Stores a value, by {@code plain} if there is no condition, and returns the exit status. */
    int set(
        ClientOptions client,
        Function<Records, RecordHandle> at,
        Bytes value,
        Function<Records, Duration> ttl,
        Consumer<Records> plain) {
      if (ifAbsent && version.isPresent()) {
        throw client.wrongUsage("pass either --if-absent or --if-version");
      }
      checkVersion(client);
      if (!ifAbsent && version.isEmpty()) {
        client.write(plain);
        return ExitStatus.DONE;
      }
      return run(
          client,
          records ->
              (ifAbsent
                      ? at.apply(records).setIfAbsent(value, ttl.apply(records))
                      : at.apply(records).setIfVersion(expected(), value, ttl.apply(records)))
                  .map(written ->
                      done(
                          client,
                          written.toString(),
                          new JsonObject().put("version", written.micros())))
                  .orElseGet(() -> conflict(client)));
    }
  }

  /** Deletes a record, and returns the exit status. */
  int delete(ClientOptions client, Function<Records, RecordHandle> at) {
    checkVersion(client);
    if (version.isEmpty()) {
      client.write(records -> at.apply(records).del());
      return ExitStatus.DONE;
    }
    return run(
        client,
        records ->
            at.apply(records).delIfVersion(expected())
                ? done(client, "OK", new JsonObject())
                : conflict(client));
  }

  void checkVersion(ClientOptions client) {
    version.ifPresent(given -> client.requireRange("--if-version", given, 1, Long.MAX_VALUE));
  }

  RecordVersion expected() {
    return new RecordVersion(version.orElseThrow());
  }

  private static int run(ClientOptions client, ToIntFunction<Records> write) {
    return client.run(records -> {
      try {
        return write.applyAsInt(records);
      } catch (OperationException e) {
        if (e.kind() != OperationException.Kind.UNKNOWN_OUTCOME) {
          throw e;
        }
        client.note("Error: " + e.getMessage());
        client.answer("(unknown)", new JsonObject().put("ok", false).put("outcome", "unknown"));
        return ExitStatus.UNKNOWN_OUTCOME;
      }
    });
  }

  private static int done(ClientOptions client, String text, JsonObject more) {
    client.answer(text, new JsonObject().put("ok", true).put("outcome", "applied").putAll(more));
    return ExitStatus.DONE;
  }

  private static int conflict(ClientOptions client) {
    client.answer(
        "(the condition does not hold)",
        new JsonObject().put("ok", false).put("outcome", "conflict"));
    return ExitStatus.CONFLICT;
  }
}
