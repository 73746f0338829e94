package network.wcn.arch.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how {@code ./wcn test} finds modules and changed files. */
class TestsScriptTest {
  /** A clone with a pushed file, an unpushed commit, an edit and a new file. */
  private static final String CLONE =
      """
      export GIT_CONFIG_GLOBAL=/dev/null
      commit() { git add .; git -c user.name=a -c user.email=a@example.com commit -qm a; }
      git init -q -b main origin
      (cd origin; echo 1 >edited; echo 2 >moved; touch pom.xml; commit; touch pushed; commit)
      git clone -q origin clone
      cd clone
      git mv moved renamed; commit; echo 3 >edited; touch 'new file'
      root=$PWD
      source "$project/packaging/checkout/tests"
      """;

  @TempDir Path directory;

  private String changedFiles(String ref) throws Exception {
    return new Shell(directory)
        .run(CLONE + "changed_files '%s' | sort -z | tr '\\0' ,".formatted(ref));
  }

  /** Runs a script in a project of one module, and returns which steps "wcn test" took. */
  private String steps(String script) throws Exception {
    return new Shell(directory)
        .run(
            """
            mkdir -p a/src a/target; touch a/target/test.classpath; echo '<module>a</module>' >pom.xml
            root=$PWD
            source "$project/packaging/tools"
            source "$project/packaging/checkout/tests"
            maven() { echo compile; }
            harness() { echo "$1"; }
            verify() { echo "verify $*"; }
            use_extended_tools() { echo tools; }
            use_long_tools() { :; }
            { %s; } | grep -vE '^(Compiling|wcn:)' | paste -sd ,
            """
                .formatted(script));
  }

  @Test
  void bothTiersCompileOnceAndOnlyTheSecondInstallsTools() throws Exception {
    assertEquals("compile,default,tools,extended", steps("run_tests; run_tests --extended"));
  }

  @Test
  void aChangedSourceIsCompiledAgain() throws Exception {
    assertEquals(
        "compile,default,compile,default",
        steps("run_tests; touch -d tomorrow a/src/New.java; run_tests"));
  }

  @Test
  void theLongTierDrawsSeedsUnlessItIsGivenSome() throws Exception {
    assertThat(steps("run_tests --long"))
        .matches("tools,verify -Dwcn.long=true -Dwcn.seed.offset=\\d+");
    assertThat(steps("run_tests --long -Dwcn.seed.offset=7")).endsWith("=true -Dwcn.seed.offset=7");
  }

  @Test
  void changedIsWhatIsNotPushed() throws Exception {
    assertEquals("edited,moved,new file,renamed,", changedFiles(""));
  }

  @Test
  void aRefSetsWhereTheChangesBegin() throws Exception {
    assertEquals("edited,new file,", changedFiles("HEAD"));
  }

  @Test
  void anUnknownRefIsRefused() throws Exception {
    assertNotEquals(0, new Shell(directory).tried(CLONE + "changed_files nowhere").status());
  }

  @Test
  void modulesAreNamedByDirectoryOrByArtifact() throws Exception {
    String projects =
        new Shell(directory)
            .run(
                """
                root=$project
                source "$project/packaging/checkout/tests"
                projects_of 'client,apps/cli,app-cli,!adapter-tck,bench,testing/bench'
                """);

    assertEquals(
        "client,apps/cli,:wcn-app-cli,!:wcn-adapter-tck,:wcn-bench,testing/bench", projects);
  }

  @Test
  void theProgramsAreNotCompiledAgainAfterTheTestsUnlessASourceHasChanged() throws Exception {
    assertEquals(
        "compile,default,pack,programs,pack",
        steps(
            """
            source "$project/packaging/checkout/programs"
            compile_programs() { echo programs; }
            pack_jars() { echo pack; }
            mkdir -p a/src/main testing/bench/target
            echo "$root/a.jar" >testing/bench/target/runtime.classpath
            run_tests; update_programs 2>&1; update_programs
            touch -d tomorrow a/src/main/New.java; update_programs 2>&1\
            """));
  }

  @Test
  void aBuildShowsModulesAndErrorsWithoutEscapeCodes() throws Exception {
    assertThat(
            steps(
                    """
                    printf '\\e[0m[INFO] Building apps/cli 0.7.0   [3/9]\\n[INFO] Copying\\n[ERROR] wrong\\n\\e[0m' |
                      show_build_progress\
                    """)
                .strip())
        .isEqualTo("[3/9] apps/cli,[ERROR] wrong");
  }
}
