package network.wcn.app.base.environment;

/** Judges whether an unknown name is a setting's name with a mistake in it. */
final class Spelling {
  /** In shorter names two wrong letters make another word: REASON is no misspelled REGION. */
  private static final int MIN_LENGTH_FOR_TWO_MISTAKES = 12;

  private Spelling() {}

  /** Returns whether {@code typed} is so near to {@code name} that nothing else can be meant. */
  static boolean isMistakeFor(String typed, String name) {
    // Another first letter is mostly another program's prefix: PGADMIN_PASSWORD.
    boolean beginsAlike = typed.regionMatches(0, name, 0, 1);
    int maxMistakes = name.length() < MIN_LENGTH_FOR_TWO_MISTAKES ? 1 : 2;
    return bare(typed).equals(name) || (beginsAlike && distance(typed, name) <= maxMistakes);
  }

  /** Removes what other programs' parsers leave on a name: "export", spaces, a byte order mark. */
  private static String bare(String typed) {
    return typed.replaceAll("^\\W*(EXPORT\\s)?|\\W", "");
  }

  /** Returns how many letters must be added, removed, changed or swapped with their neighbour. */
  static int distance(String one, String other) {
    int[][] table = new int[one.length() + 1][other.length() + 1];
    for (int i = 0; i <= one.length(); i++) {
      for (int j = 0; j <= other.length(); j++) {
        if (i == 0 || j == 0) {
          table[i][j] = i + j;
          continue;
        }
        int changed = table[i - 1][j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
        table[i][j] = Math.min(changed, 1 + Math.min(table[i - 1][j], table[i][j - 1]));
        boolean isSwapped =
            i > 1
                && j > 1
                && one.charAt(i - 1) == other.charAt(j - 2)
                && one.charAt(i - 2) == other.charAt(j - 1);
        if (isSwapped) {
          table[i][j] = Math.min(table[i][j], table[i - 2][j - 2] + 1);
        }
      }
    }
    return table[one.length()][other.length()];
  }
}
