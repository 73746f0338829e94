package network.wcn.devnet;

import java.util.Locale;

/** Where a devnet stores its cluster view. */
enum ChainKind {
  /** A contract on anvil, an EVM chain for tests. */
  ANVIL,
  /** A Raft group of voters. */
  RAFT;

  /** Reads a name in any letter case. */
  static ChainKind parse(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "anvil" -> ANVIL;
      case "raft" -> RAFT;
      default -> throw new IllegalArgumentException("--chain must be anvil or raft, got " + text);
    };
  }

  static ChainKind of(DevnetFile file) {
    return file.chain().voters().isEmpty() ? ANVIL : RAFT;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
