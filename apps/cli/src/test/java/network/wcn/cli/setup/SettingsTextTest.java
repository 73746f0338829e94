package network.wcn.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTextTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "LIST=a,b",
        "export LIST = 'a,b' # ends with \\",
        "LIST=a,\\\n  b,\\\n  c",
        "LIST=\"a,\n  b\"",
        "LIST='a"
      })
  void allLinesOfASettingAreReplacedAndNoOthers(String old) {
    assertEquals(
        "BEFORE=1\nLIST=x,y\nAFTER='2'\n",
        new SettingsText().put("LIST", "x,y").appliedTo("BEFORE=1\n" + old + "\nAFTER='2'\n"));
  }
}
