package network.wcn.client.internal.auth;

import java.util.Set;
import network.wcn.domain.identity.Namespace;

/**
 * A token that a node has issued, and the private namespaces that it opens.
 *
 * @param text as nodes take it; empty for {@link #NONE}
 */
public record AccessToken(String text, Set<Namespace> opens) {
  public static final AccessToken NONE = new AccessToken("", Set.of());

  public AccessToken {
    opens = Set.copyOf(opens);
  }

  @Override
  public String toString() {
    return "a token for " + opens;
  }
}
