package network.wcn.app.base.environment;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import network.wcn.app.base.input.InputException;
import network.wcn.app.base.input.TextFile;
import network.wcn.app.base.input.TextFile.Line;
import network.wcn.domain.identity.PeerId;

/**
 * Reads a file of peer IDs, separated by line ends, commas, semicolons or spaces. An ID may have
 * quotes, or the label that {@code wcn key} prints; {@code #} begins a comment.
 */
public final class PeerListFile {
  private static final Pattern LABEL = Pattern.compile("(?i)^(peer id\\h*:|-\\h)");
  private static final Pattern SEPARATOR = Pattern.compile("[,;\\h]+");

  private PeerListFile() {}

  /**
   * Returns the peers of a file; none if it is empty.
   *
   * @throws InputException if it cannot be read, or holds anything else
   */
  public static Set<PeerId> read(Path file) {
    Set<PeerId> peers = new HashSet<>();
    for (Line line : TextFile.read(file).lines()) {
      SEPARATOR
          .splitAsStream(LABEL.matcher(line.requireDecoded(line.content())).replaceFirst(""))
          .filter(word -> !word.isEmpty())
          .forEach(word -> peers.add(peer(TextFile.unquote(word), line)));
    }
    return Set.copyOf(peers);
  }

  private static PeerId peer(String word, Line line) {
    try {
      return SettingType.PEER_ID.parser().apply(word);
    } catch (IllegalArgumentException _) {
      // The word is not shown: it may be the client's secret key, pasted by mistake.
      throw line.refusal(
          "has a word of %d characters that is not a peer ID; expected %s, and # before a comment"
              .formatted(word.length(), SettingType.PEER_ID.expected()));
    }
  }
}
