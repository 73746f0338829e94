package network.wcn.harness;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Leaves a slow test out of CI while the files that it checks are as in the latest release. Maven
 * always runs it: in the long tier, and if it is selected by name.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(IfChanged.Condition.class)
public @interface IfChanged {
  /** The files and directories that the test checks, relative to the checkout. */
  String[] value();

  /** Decides whether a test with this annotation runs. */
  final class Condition implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      Optional<IfChanged> inputs =
          AnnotationSupport.findAnnotation(context.getElement(), IfChanged.class);
      if (inputs.isEmpty() || !Boolean.getBoolean("wcn.harness")) {
        return ConditionEvaluationResult.enabled("it does not depend on changes");
      }
      Path root = Path.of(System.getProperty("wcn.root")).toAbsolutePath();
      List<String> paths = List.of(inputs.get().value());
      for (String path : paths) {
        if (!Files.exists(root.resolve(path))) {
          throw new IllegalArgumentException("@IfChanged names " + path + ", which does not exist");
        }
      }
      ReleaseChanges changes = changesOf(root);
      return paths.stream().anyMatch(changes::includes)
          ? ConditionEvaluationResult.enabled("its inputs have changed")
          : ConditionEvaluationResult.disabled("its inputs are unchanged, so it needs wcn.long");
    }

    private static ReleaseChanges changesOf(Path root) {
      try {
        return ReleaseChanges.of(root);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while Git was running", e);
      }
    }
  }
}
