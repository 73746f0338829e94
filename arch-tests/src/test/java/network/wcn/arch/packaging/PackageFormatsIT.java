package network.wcn.arch.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.harness.Extended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Packs an empty program as {@code packaging/build} packs the real ones. The real dpkg installs it
 * into the test's directory, where systemctl is a stand-in.
 */
@Extended
class PackageFormatsIT {
  private static final String DPKG =
      "dpkg --root=$PWD/machine --log=dpkg.log"
          + " --force-script-chrootless,not-root,bad-path,depends,architecture ";

  /** Reads the answer when a role of AWS is assumed. */
  private static final String XML_USER =
      "software.amazon.awssdk.protocols.query.unmarshall.XmlDomParser";

  private final Path directory;
  private final Shell shell;

  PackageFormatsIT(@TempDir Path directory) {
    this.directory = directory;
    this.shell = new Shell(directory);
  }

  private void pack(String format, String program) throws Exception {
    String _ =
        shell.run(
            """
            here=$PWD
            source "$project/packaging/build"
            out=$here work=$here/work architecture=amd64 version=1.2.3
            mkdir -p "$out/%2$s" "$work"/{base,data}
            echo "(LGPL v3) kwik" >"$out/%2$s/licences.txt"
            %1$s %2$s
            """
                .formatted(format, program));
  }

  private void install(String program) throws Exception {
    assumeTrue(shell.tried("command -v dpkg").status() == 0, "needs Debian or Ubuntu");
    shell.standIn("systemctl", "");
    pack("debian", program);
    String _ =
        shell.run(
            "mkdir -p machine/{run/systemd/system,var/lib/dpkg/{info,updates}}\n"
                + DPKG
                + "--install *.deb");
    assertEquals(List.of("systemctl daemon-reload"), shell.calls());
  }

  private String installed(String file) throws Exception {
    return Files.readString(directory.resolve("machine").resolve(file));
  }

  @Test
  void anImageHasItsNameForDockerWithAndWithoutContainerd() throws Exception {
    pack("image", "wcn-db");

    JsonNode names = inImage("index.json").at("/manifests/0/annotations");
    assertEquals("docker.io/library/wcn-db:1.2.3", names.path("io.containerd.image.name").asText());
    assertEquals("1.2.3", names.path("org.opencontainers.image.ref.name").asText());
    assertEquals("wcn-db:1.2.3", inImage("manifest.json").at("/0/RepoTags/0").asText());
  }

  /**
   * Debian 12 has the C library's loader below {@code /lib64}, and Debian 13 below {@code /usr}.
   */
  @ParameterizedTest
  @ValueSource(strings = {".", "usr"})
  void anImageHasShellLoaderAndCasWhereProgramsLookForThem(String prefix) throws Exception {
    assumeTrue(shell.tried("command -v dpkg").status() == 0, "needs Debian or Ubuntu");

    String found =
        shell.run(
            """
            mkdir -p libc/{DEBIAN,%1$s/bin,%1$s/lib64,usr/share/ca-certificates/mozilla}
            echo root >libc/usr/share/ca-certificates/mozilla/root.crt
            echo shell >libc/%1$s/bin/busybox
            echo loader >libc/%1$s/lib64/ld.so
            printf 'Package: libc\\nVersion: 1\\nArchitecture: all\\n' >libc/DEBIAN/control
            dpkg-deb --build libc >/dev/null 2>&1
            work=$PWD/work
            source "$project/packaging/assemble/images"
            image_base libc.deb
            cat work/base/{bin/sh,lib64/ld.so,etc/ssl/certs/ca-certificates.crt}
            stat -c %%a work/data/{data,wcn/rocksdb,wcn/dump}
            """
                .formatted(prefix));

    assertEquals("shell\nloader\nroot\n1777\n1777\n1777", found);
  }

  @Test
  void aClassThatNeedsAMissingModuleIsNamed() throws Exception {
    String java = System.getProperty("java.home") + "/bin/java -XX:TieredStopAtLevel=1";
    String jar =
        Class.forName(XML_USER).getProtectionDomain().getCodeSource().getLocation().getPath();
    String check = java + " \"$project/packaging/assemble/Modules.java\" %s " + jar;

    Shell.Result withoutXml = shell.tried(check.formatted("java.base"));
    Shell.Result asPacked =
        shell.tried("source \"$project/packaging/build\"\n" + check.formatted("$modules"));

    assertEquals(1, withoutXml.status());
    assertTrue(withoutXml.output().contains(".class needs java.xml,"), withoutXml::output);
    assertEquals(new Shell.Result(0, ""), asPacked);
  }

  private JsonNode inImage(String file) throws Exception {
    return new ObjectMapper().readTree(shell.run("tar -xzOf *.image.tar.gz ./" + file));
  }

  @ParameterizedTest
  @CsvSource({"wcn-db, wcn-db.service", "wcn-node, wcn-node@*.service wcn-oracle.service"})
  void removingAPackageStopsItsServersAndUpgradingDoesNot(String program, String units)
      throws Exception {
    install(program);

    String _ = shell.run(DPKG + "--install *.deb");
    assertFalse(shell.calls().toString().contains("stop"));

    String _ = shell.run(DPKG + "--remove " + program);
    assertEquals(List.of("systemctl stop " + units, "systemctl daemon-reload"), shell.calls());
  }

  @Test
  void purgingAPackageDisablesItsServersOnly() throws Exception {
    install("wcn-node");
    Path wanted = directory.resolve("machine/etc/systemd/system/multi-user.target.wants");
    Files.createDirectories(wanted);
    for (String unit : List.of("wcn-node@1.service", "wcn-db.service")) {
      Files.createSymbolicLink(wanted.resolve(unit), Path.of("unit"));
    }

    String _ = shell.run(DPKG + "--purge wcn-node");

    assertFalse(Files.exists(wanted.resolve("wcn-node@1.service"), LinkOption.NOFOLLOW_LINKS));
    assertTrue(Files.exists(wanted.resolve("wcn-db.service"), LinkOption.NOFOLLOW_LINKS));
  }

  @Test
  void systemdDoesNotRestartAServerThatCannotRun() throws Exception {
    install("wcn-db");

    assertTrue(
        installed("usr/lib/systemd/system/wcn-db.service")
            .contains(
                "\nRestartPreventExitStatus=%d %d\n"
                    .formatted(ExitStatus.WRONG_SETTINGS, ExitStatus.LOCKED_DOWN)));
  }

  @Test
  void theCopyrightFileListsTheLibraries() throws Exception {
    install("wcn-db");

    String copyright = installed("usr/share/doc/wcn-db/copyright");

    assertTrue(copyright.contains("/usr/lib/wcn-db/licences"), copyright);
    assertTrue(copyright.endsWith("(LGPL v3) kwik\n"), copyright);
  }
}
