import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Fails if a class names a module of the JDK that a runtime lacks: "java Modules.java MODULE,...
 * JAR...". Such a class fails only when it is first used, which may be in a rare case. jdeps tells
 * the same, but takes minutes.
 */
void main(String[] arguments) throws IOException {
  Map<String, String> missing = missingPackages(Set.of(arguments[0].split(",")));
  Map<String, String> userByModule = new TreeMap<>();
  for (String jar : List.of(arguments).subList(1, arguments.length)) {
    try (ZipFile files = new ZipFile(jar)) {
      for (ZipEntry file : Collections.list(files.entries())) {
        if (!file.getName().endsWith(".class")) {
          continue;
        }
        byte[] content = files.getInputStream(file).readAllBytes();
        for (PoolEntry constant : ClassFile.of().parse(content).constantPool()) {
          String module = constant instanceof ClassEntry type ? missing.get(packageOf(type)) : null;
          if (module != null && !isOptional(module, file.getName())) {
            userByModule.putIfAbsent(module, file.getName());
          }
        }
      }
    }
  }
  userByModule.forEach((module, user) ->
      System.err.println(user + " needs " + module + ", which the runtime lacks"));
  System.exit(userByModule.isEmpty() ? 0 : 1);
}

/** Returns the module of each package that a runtime with these modules lacks. */
static Map<String, String> missingPackages(Set<String> modules) {
  ModuleFinder jdk = ModuleFinder.ofSystem();
  Configuration runtime = Configuration.empty().resolve(jdk, ModuleFinder.of(), modules);
  Map<String, String> missing = new HashMap<>();
  for (ModuleReference module : jdk.findAll()) {
    String name = module.descriptor().name();
    if (runtime.findModule(name).isEmpty()) {
      module.descriptor().packages().forEach(each -> missing.put(each.replace('.', '/'), name));
    }
  }
  return missing;
}

static String packageOf(ClassEntry type) {
  String name = type.asInternalName();
  return name.substring(0, Math.max(0, name.lastIndexOf('/')));
}

static boolean isOptional(String module, String user) {
  return OPTIONAL.getOrDefault(module, List.of()).stream().anyMatch(user::startsWith);
}

/** Large modules, and the classes that are never loaded without them. */
static final Map<String, List<String>> OPTIONAL =
    Map.of(
        // Jackson looks whether java.beans is there.
        "java.desktop",
        List.of("com/fasterxml/jackson/databind/ext/", "tools/jackson/databind/ext/beans/"));
