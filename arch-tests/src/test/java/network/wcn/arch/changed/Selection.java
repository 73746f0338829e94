package network.wcn.arch.changed;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The tests that changed files can affect.
 *
 * <p>A test is affected if it uses a changed class, also through other classes. Affected unit tests
 * run. An affected integration test runs only if its own module has changed: most of them start a
 * whole program, and so use nearly every class.
 *
 * @param changedModules those in which more than a page has changed
 * @param chosen tests to run now
 * @param deferred affected integration tests that are left to the whole tier
 * @see "docs/CONTRIBUTING.md#test-what-has-changed"
 */
record Selection(Set<String> changedModules, List<Source> chosen, List<Source> deferred) {
  /** Its tests read all pages and classes, and check the scripts that belong to no module. */
  private static final String ARCH_TESTS = "arch-tests";

  /** Selects the tests for files, given from the project's directory; they may be deleted ones. */
  static Selection of(Project project, Collection<String> changedFiles) {
    Set<String> changedModules = new TreeSet<>();
    List<Source> changed = new ArrayList<>();
    for (String file : changedFiles) {
      if (!isPage(file)) {
        changedModules.add(project.moduleOf(file).orElse(ARCH_TESTS));
      }
      changed.addAll(project.sources().stream().filter(changedBy(project, file)).toList());
    }
    Set<String> affected = project.usersOf(changed);

    List<Source> chosen = new ArrayList<>();
    List<Source> deferred = new ArrayList<>();
    for (Source test : project.sources()) {
      boolean isAffected = affected.contains(test.path());
      boolean readsEverything = test.module().equals(ARCH_TESTS) && !changedFiles.isEmpty();
      if (test.isUnitTest() && (isAffected || readsEverything)) {
        chosen.add(test);
      } else if (test.isIntegrationTest() && isAffected) {
        (changedModules.contains(test.module()) ? chosen : deferred).add(test);
      }
    }
    return new Selection(changedModules, chosen, deferred);
  }

  /** Returns which classes count as changed when a file has changed. */
  private static Predicate<Source> changedBy(Project project, String file) {
    if (file.equals("pom.xml") || file.startsWith(".mvn/")) {
      return _ -> true;
    }
    Optional<String> module = project.moduleOf(file);
    if (module.isPresent() && file.matches(".*/src/(main|test)/java/.*\\.java")) {
      return source -> source.path().equals(file);
    }
    String name = file.substring(file.lastIndexOf('/') + 1);
    Predicate<Source> namesIt =
        source ->
            source.isTestCode()
                && (source.fileNames().contains(name)
                    || (isPage(file) && source.fileNames().contains(".md")));
    if (isPage(file)) {
      return namesIt;
    }
    String owner = module.orElse(ARCH_TESTS);
    boolean isForTests = file.startsWith(owner + "/src/test/");
    return namesIt.or(
        source -> source.module().equals(owner) && (source.isTestCode() || !isForTests));
  }

  private static boolean isPage(String file) {
    return file.endsWith(".md") || file.startsWith("docs/");
  }
}
