import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Puts the jars of a class path into one: "java OneJar.java CLASSPATH JAR NATIVE_DIRECTORY
 * LICENCE_DIRECTORY". So Java starts in half the time. It does not have to open sixty jars and to
 * unpack native libraries, and its caches take all classes; they refuse those of signed jars and
 * those of Java 5.
 *
 * <p>Libraries under the LGPL are copied unchanged beside JAR, whose manifest names them, so that
 * users can replace them. Licences and notices go into a directory for each library.
 *
 * <p>Native libraries are those of this machine's processor, or of the one that the property
 * "wcn.architecture" names: amd64 or arm64.
 */
void main(String[] arguments) throws IOException {
  List<Path> jars = Stream.of(arguments[0].split(":")).map(Path::of).toList();
  Path target = Path.of(arguments[1]);
  Path natives = Files.createDirectories(Path.of(arguments[2]));
  List<URL> urls = new ArrayList<>();
  List<Path> merged = new ArrayList<>();
  List<String> separate = new ArrayList<>();
  for (Path jar : jars) {
    urls.add(jar.toUri().toURL());
    keepLicences(jar, Path.of(arguments[3]));
    Matcher replaceable = REPLACEABLE.matcher(jar.getFileName().toString());
    if (replaceable.matches()) {
      separate.add(replaceable.group(1) + ".jar");
      replace(target.resolveSibling(separate.getLast()), out -> Files.copy(jar, out));
    } else {
      merged.add(jar);
    }
  }
  Map<String, byte[]> files = new LinkedHashMap<>();
  files.put(JarFile.MANIFEST_NAME, manifest(separate));
  try (URLClassLoader all = new URLClassLoader(urls.toArray(URL[]::new))) {
    for (Path jar : merged) {
      merge(jar, files, natives, all);
    }
  }
  replace(target, out -> write(files, out));
}

static void merge(Path jar, Map<String, byte[]> files, Path natives, ClassLoader all)
    throws IOException {
  try (ZipFile from = new ZipFile(jar.toFile())) {
    for (ZipEntry entry : Collections.list(from.entries())) {
      String name = entry.getName();
      if (entry.isDirectory() || UNUSED.matcher(name).find() || isLicence(entry)) {
        continue;
      }
      byte[] content = from.getInputStream(entry).readAllBytes();
      if (NATIVE.matcher(name).find()) {
        if (FITTING.matcher(name).find()) {
          replace(natives.resolve(Path.of(name).getFileName()), out -> out.write(content));
        }
      } else if (name.startsWith("META-INF/services/")) {
        files.merge(
            name,
            content,
            (first, second) ->
                (new String(first, UTF_8) + "\n" + new String(second, UTF_8)).getBytes(UTF_8));
      } else {
        files.putIfAbsent(name, name.endsWith(".class") ? renewed(content, all) : content);
      }
    }
  }
}

static byte[] manifest(List<String> classPath) throws IOException {
  Manifest manifest = new Manifest();
  manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
  if (!classPath.isEmpty()) {
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, String.join(" ", classPath));
  }
  ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  manifest.write(bytes);
  return bytes.toByteArray();
}

/** Many jars call their licence alike, so in one jar only the first would be left. */
static void keepLicences(Path jar, Path directory) throws IOException {
  Path ofLibrary = directory.resolve(jar.getFileName().toString().replaceFirst("[.]jar$", ""));
  try (ZipFile from = new ZipFile(jar.toFile())) {
    for (ZipEntry entry : Collections.list(from.entries())) {
      if (isLicence(entry)) {
        String name = entry.getName().replaceFirst("^META-INF/", "").replace('/', '-');
        Path file = Files.createDirectories(ofLibrary).resolve(name);
        replace(file, out -> from.getInputStream(entry).transferTo(out));
      }
    }
  }
}

static boolean isLicence(ZipEntry entry) {
  String name = entry.getName();
  return !entry.isDirectory() && !name.endsWith(".class") && LICENCE.matcher(name).find();
}

static final Pattern LICENCE = Pattern.compile("(?i)licen[sc]e|notice|copying|copyright");

/** The libraries under the LGPL. */
static final Pattern REPLACEABLE =
    Pattern.compile("(kwik|agent15|logback-classic|logback-core)-[0-9].*[.]jar");

/** Signatures, and what other versions of Java need. */
static final Pattern UNUSED =
    Pattern.compile(
        "^META-INF/(MANIFEST.MF|INDEX.LIST|versions/.*|[^/]*[.](SF|RSA|DSA|EC))$|module-info.class$");

/**
 * Libraries that Java looks for in the directory first; for this system and processor, and for
 * others.
 */
static final Pattern NATIVE = Pattern.compile("^(META-INF/native/|librocksdbjni)");

static final Pattern FITTING =
    Pattern.compile(
        System.getProperty("wcn.architecture", System.getProperty("os.arch"))
                .matches("aarch64|arm64")
            ? "(linux-aarch64|linux_aarch_64|epoll_aarch_64)[.]so$"
            : "(linux64|linux_x86_64|epoll_x86_64)[.]so$");

/** Returns a class in a format that Java's caches take. */
static byte[] renewed(byte[] content, ClassLoader all) {
  int version = content[7];
  if (version >= ClassFile.JAVA_6_VERSION) {
    return content;
  }
  ClassFile format =
      ClassFile.of(
          ClassFile.ConstantPoolSharingOption.NEW_POOL,
          ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
          ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(all)));
  return format.transformClass(
      format.parse(content),
      ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
          .andThen(
              ClassTransform.endHandler(
                  builder -> builder.withVersion(ClassFile.JAVA_8_VERSION, 0))));
}

interface Content {
  void write(OutputStream out) throws IOException;
}

/** Puts a new file in the place of an old one, which servers that run go on using. */
static void replace(Path file, Content content) throws IOException {
  Path fresh = file.resolveSibling(file.getFileName() + ".new");
  try (OutputStream out = Files.newOutputStream(fresh)) {
    content.write(out);
  }
  Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING);
}

static void write(Map<String, byte[]> files, OutputStream to) throws IOException {
  try (ZipOutputStream out = new ZipOutputStream(to)) {
    out.setMethod(ZipOutputStream.STORED);
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      CRC32 checksum = new CRC32();
      checksum.update(file.getValue());
      ZipEntry entry = new ZipEntry(file.getKey());
      entry.setSize(file.getValue().length);
      entry.setCrc(checksum.getValue());
      entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
      out.putNextEntry(entry);
      out.write(file.getValue());
    }
  }
}
