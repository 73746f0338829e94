package network.wcn.adapter.quic;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds memory leaks without the garbage collector, by following our fields and collections. */
final class Reachability {
  private final Set<Object> found = Collections.newSetFromMap(new IdentityHashMap<>());

  private Reachability() {}

  /** Returns the objects that {@code roots} keep in memory. */
  static Set<Object> from(Object... roots) {
    Reachability search = new Reachability();
    search.visit(roots);
    return search.found;
  }

  private void visit(@Nullable Object object) {
    if (object == null || !found.add(object)) {
      return;
    }
    switch (object) {
      case Object[] array -> Arrays.stream(array).forEach(this::visit);
      case Collection<?> collection -> collection.forEach(this::visit);
      case Map<?, ?> map -> visit(new Object[] {map.keySet(), map.values()});
      case Optional<?> optional -> optional.ifPresent(this::visit);
      default -> visitFields(object);
    }
  }

  private void visitFields(Object object) {
    for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
          try {
            visit(field.get(object));
          } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read " + field, e);
          }
        }
      }
    }
  }
}
