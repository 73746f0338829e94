package network.wcn.port.storage.engine;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.port.storage.StoreException;

/** The content of a database's file FORMAT: which engine wrote it, and in which format. */
public record StoreFormat(String engine, int number) {
  static final String IF_DAMAGED =
      "If it is this server's database and the file was lost or damaged, put the file"
          + " back, or keep the directory and start with an empty one, which is rebuilt from the other replicas";

  private static final String IF_OTHER_ENGINE =
      "If another storage engine made it, set STORAGE_BACKEND to that engine, and WCN_CLASS_PATH"
          + " too unless it is built in. ";

  private static final Pattern MARK =
      Pattern.compile(" \\(needs release ([0-9]{1,2}\\.[0-9]{1,2}\\.0) or later\\)$");

  /**
   * Returns the release in the mark of a directory, whose FORMAT file has a line such as {@code
   * wcn-rocksdb 2 (needs release 0.8.0 or later)}. Releases before 0.8.0 refuse any mark, and quote
   * it in their error.
   */
  public static Optional<Release> markIn(String line) {
    Matcher mark = MARK.matcher(line);
    return mark.find() ? Optional.of(Release.parse(mark.group(1))) : Optional.empty();
  }

  /** Returns the line of a FORMAT file with its mark replaced. */
  public static String withMark(String line, Optional<Release> mark) {
    return MARK.matcher(line).replaceFirst("")
        + mark.map(release -> " (needs release " + release.withoutPatch() + " or later)")
            .orElse("");
  }

  String text() {
    return engine + " " + number;
  }

  /**
   * Throws unless this engine can read the format that {@code text}, from the FORMAT file of {@code
   * directory}, names.
   */
  void check(Path directory, String text) {
    Optional<Release> needed = markIn(text).filter(ReleaseFence.OWN::isBefore);
    if (needed.isPresent()) {
      throw new StoreException(
          StoreException.Kind.FOREIGN,
          "%s needs release %s. Install that or a later one".formatted(directory, needed.get()));
    }
    String[] words = withMark(text, Optional.empty()).split(" ", -1);
    boolean isWellFormed = words.length == 2 && words[1].matches("[1-9][0-9]{0,5}");
    if (!isWellFormed || !words[0].equals(engine)) {
      throw new StoreException(
          StoreException.Kind.FOREIGN,
          directory
              + "/FORMAT says \""
              + text
              + "\" where \""
              + engine
              + " <n>\" is expected. "
              + (isWellFormed ? IF_OTHER_ENGINE : "")
              + IF_DAMAGED);
    }
    if (Integer.parseInt(words[1]) > number) {
      throw new StoreException(
          StoreException.Kind.FOREIGN,
          directory
              + " has format "
              + words[1]
              + ", but this release reads formats up to "
              + number);
    }
  }
}
