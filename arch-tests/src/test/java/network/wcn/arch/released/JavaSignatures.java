package network.wcn.arch.released;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists what a Java program can rely on, one fact on each line: that a type exists, its supertypes,
 * its public and protected members, a record's components, and whether it can be extended.
 */
final class JavaSignatures {
  /** Marks a method that an implementation has to have. A new one breaks those that exist. */
  static final String REQUIRES = " requires ";

  private static final String OURS = "network.wcn.";
  private static final List<String> PUBLIC_MODULES =
      List.of("client", "ports", "adapters-extra/engine-kit", "testing/tck", "testing/embedded");

  private JavaSignatures() {}

  /** Returns the public types of the public modules, and all of ours that their signatures show. */
  static Set<Class<?>> publicTypes(Path root) throws IOException {
    Set<Class<?>> types = new HashSet<>();
    for (String module : PUBLIC_MODULES) {
      Path sources = root.resolve(module).resolve("src/main/java");
      try (Stream<Path> files = Files.walk(sources)) {
        files
            .map(file -> sources.relativize(file).toString())
            .filter(file -> !file.contains("/internal/"))
            .filter(file -> file.endsWith(".java") && !file.endsWith("-info.java"))
            .map(file -> file.substring(0, file.lastIndexOf('.')).replace('/', '.'))
            .forEach(name -> collect(load(name).orElseThrow(), types));
      }
    }
    return types;
  }

  /** Returns the type that a line of {@link #of} is about, if it still exists. */
  static Optional<Class<?>> typeOf(String line) {
    return load(OURS + line.split(" ", 2)[0]);
  }

  private static Optional<Class<?>> load(String name) {
    try {
      return Optional.of(Class.forName(name, false, JavaSignatures.class.getClassLoader()));
    } catch (ClassNotFoundException _) {
      return Optional.empty();
    }
  }

  private static void collect(Type type, Set<Class<?>> types) {
    switch (type) {
      case Class<?> array when array.isArray() -> collect(array.getComponentType(), types);
      case Class<?> named -> {
        if (named.getName().startsWith(OURS) && isVisible(named) && types.add(named)) {
          shownBy(named).forEach(shown -> collect(shown, types));
        }
      }
      case ParameterizedType generic -> {
        collect(generic.getRawType(), types);
        Stream.of(generic.getActualTypeArguments()).forEach(each -> collect(each, types));
      }
      case WildcardType wildcard ->
          Stream.concat(Stream.of(wildcard.getUpperBounds()), Stream.of(wildcard.getLowerBounds()))
              .forEach(bound -> collect(bound, types));
      case GenericArrayType array -> collect(array.getGenericComponentType(), types);
      default -> {} // A type variable names no type.
    }
  }

  private static List<Type> shownBy(Class<?> type) {
    List<Type> shown = new ArrayList<>(supertypes(type));
    shown.addAll(List.of(type.getDeclaredClasses()));
    if (type.isSealed()) {
      shown.addAll(List.of(type.getPermittedSubclasses()));
    }
    for (Member member : members(type)) {
      if (member instanceof Executable executable) {
        shown.addAll(List.of(executable.getGenericParameterTypes()));
      }
      if (member instanceof Method method) {
        shown.add(method.getGenericReturnType());
      }
      if (member instanceof Field field) {
        shown.add(field.getGenericType());
      }
    }
    return shown;
  }

  static SortedSet<String> of(Collection<Class<?>> types) {
    SortedSet<String> lines = new TreeSet<>();
    for (Class<?> type : types) {
      if (isVisible(type)) {
        facts(type).forEach(fact -> lines.add(shortened(type.getName() + fact)));
      }
    }
    return lines;
  }

  private static List<String> facts(Class<?> type) {
    List<String> facts = new ArrayList<>(List.of(type.isInterface() ? " interface" : " class"));
    supertypes(type).stream()
        .filter(parent -> isVisible(parent) && !isImplied(parent))
        .forEach(parent -> facts.add(" is " + parent.getName()));
    members(type).forEach(member -> facts.add(" has " + signature(member)));
    if (type.isRecord()) {
      facts.add(" components " + components(type));
    }
    if (isExtensible(type)) {
      facts.add(" extensible");
      abstractMethods(type).forEach(method -> facts.add(REQUIRES + call(method)));
    }
    return facts;
  }

  /** A record pattern names all components in order, so even one more breaks a program. */
  private static String components(Class<?> record) {
    return Stream.of(record.getRecordComponents())
        .map(RecordComponent::getName)
        .collect(Collectors.joining(", ", "(", ")"));
  }

  private static boolean isImplied(Class<?> parent) {
    return parent == Object.class
        || parent == Record.class
        || parent.isAssignableFrom(Enum.class)
        || parent.isAssignableFrom(Exception.class);
  }

  private static boolean isExtensible(Class<?> type) {
    return !type.isSealed()
        && !Modifier.isFinal(type.getModifiers())
        && (type.isInterface() || members(type).stream().anyMatch(Constructor.class::isInstance));
  }

  private static List<Method> abstractMethods(Class<?> type) {
    // getMethods leaves out what is overridden, but it has only public ones.
    return Stream.concat(Stream.of(type.getMethods()), Stream.of(type.getDeclaredMethods()))
        .filter(method -> Modifier.isAbstract(method.getModifiers()))
        .toList();
  }

  private static List<Class<?>> supertypes(Class<?> type) {
    return Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .<Class<?>>flatMap(parent -> Stream.concat(Stream.of(parent), supertypes(parent).stream()))
        .toList();
  }

  /** Returns the members that others can use, with those inherited from types of ours. */
  private static List<Member> members(Class<?> type) {
    List<Member> members = new ArrayList<>(List.of(type.getDeclaredConstructors()));
    Stream.concat(Stream.of(type), supertypes(type).stream())
        .filter(owner -> owner.getName().startsWith(OURS))
        .forEach(owner -> {
          members.addAll(List.of(owner.getDeclaredFields()));
          members.addAll(List.of(owner.getDeclaredMethods()));
        });
    return members.stream()
        .filter(member -> isVisible(member.getModifiers()) && !member.isSynthetic())
        .filter(member -> !(member instanceof Method method && isOfEveryObject(method)))
        .toList();
  }

  private static boolean isOfEveryObject(Method method) {
    return Set.of("equals(java.lang.Object)", "hashCode()", "toString()").contains(call(method));
  }

  private static String signature(Member member) {
    String modifiers =
        Modifier.toString(member.getModifiers() & (Modifier.PROTECTED | Modifier.STATIC));
    String signature =
        switch (member) {
          case Method method -> call(method) + ": " + method.getReturnType().getTypeName();
          case Field field -> field.getName() + ": " + field.getType().getTypeName();
          default -> "new" + parameters((Executable) member);
        };
    return (modifiers + " " + signature).strip();
  }

  private static String call(Method method) {
    return method.getName() + parameters(method);
  }

  private static String parameters(Executable executable) {
    return Stream.of(executable.getParameterTypes())
        .map(Class::getTypeName)
        .collect(Collectors.joining(", ", "(", ")"));
  }

  private static boolean isVisible(Class<?> type) {
    Class<?> outer = type.getDeclaringClass();
    return isVisible(type.getModifiers()) && (outer == null || isVisible(outer));
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  private static String shortened(String line) {
    return line.replace(OURS, "").replace("java.lang.", "");
  }
}
