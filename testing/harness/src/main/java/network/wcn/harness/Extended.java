package network.wcn.harness;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Puts a test class or method into the second tier, {@code ./wcn test --extended}. Use it if the
 * test needs more than the JDK and Maven, or is too slow for the first tier. CI runs both tiers.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Tag(Extended.TAG)
public @interface Extended {
  /** The JUnit tag of these tests. */
  String TAG = "extended";
}
