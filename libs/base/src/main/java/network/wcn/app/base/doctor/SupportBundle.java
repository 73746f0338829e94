package network.wcn.app.base.doctor;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.StandardOutput;
import network.wcn.app.base.environment.Variable;
import network.wcn.app.base.http.HttpPage;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Writes a server's log, settings and metrics into one ZIP file, which helps to find faults.
 * Secrets are left out.
 */
public final class SupportBundle extends Output {

  /** Maps the HTTP paths of a running server to file names in the archive. */
  private static final Map<String, String> PAGES =
      Map.of(
          "/health/ready", "ready.json",
          "/status", "status.json",
          "/metrics", "metrics.txt",
          "/log", "log.txt");

  @Option(
      names = "--out",
      description = "Archive to write (default: wcn-support-TIME.zip in this directory).")
  private @Nullable Path file;

  public void write(Environment environment, int metricsPort, Checkup checkup) {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Map<String, String> parts = new LinkedHashMap<>();
    parts.put(
        "about.txt",
        "version %s%nJava %s%n%s %s%n%s%n"
            .formatted(
                BuildVersion.current().text(),
                Runtime.version(),
                System.getProperty("os.name"),
                System.getProperty("os.version"),
                now));
    parts.put(
        "settings.txt",
        environment.variables().stream().map(Variable::toString).collect(Collectors.joining("\n")));
    parts.put(
        "doctor.txt",
        checkup.findings().stream().map(Object::toString).collect(Collectors.joining("\n")));
    // If the server does not run, its pages are missing, and the user is told.
    PAGES.forEach((path, name) ->
        HttpPage.getLocal(metricsPort, path, HttpPage.TIMEOUT)
            .filter(page -> page.isOk() || path.equals("/health/ready"))
            .ifPresent(page -> parts.put(name, page.body().toUtf8())));
    Path archive =
        file != null ? file : Path.of("wcn-support-" + now.toString().replace(':', '-') + ".zip");
    try (OutputStream out = Files.newOutputStream(StandardOutput.resolve(archive));
        ZipOutputStream zip = new ZipOutputStream(out, StandardCharsets.UTF_8)) {
      for (Map.Entry<String, String> part : parts.entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      throw new CommandException("cannot write " + archive + ": " + e, e);
    }
    boolean hasLog = parts.containsKey("log.txt");
    answer(
        archive
            + " holds no secrets."
            + (hasLog
                ? ""
                : " The server does not answer: send the end of its log, too, such as journalctl -u"
                    + " wcn-db -u 'wcn-node@*' -n 1000"),
        new JsonObject().put("file", archive.toAbsolutePath()).put("has_log", hasLog));
  }
}
