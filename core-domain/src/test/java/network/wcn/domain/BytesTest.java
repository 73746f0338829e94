package network.wcn.domain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BytesTest {
  private static final Bytes ABC = Bytes.utf8("abc");

  @Test
  void equalContentIsEqualHoweverItWasMade() {
    byte[] padded = {0, 'a', 'b', 'c', 0};
    for (Bytes same :
        List.of(
            Bytes.fromHex("616263"),
            Bytes.of(padded, 1, 3),
            Bytes.of(ByteBuffer.wrap(padded, 1, 3)),
            Bytes.of(ABC.toArray()))) {
      assertEquals(ABC, same);
      assertEquals(ABC.hashCode(), same.hashCode());
    }
    assertNotEquals(ABC, Bytes.utf8("abd"));
    assertNotEquals(ABC.hashCode(), Bytes.utf8("abd").hashCode());
  }

  @Test
  void onlyAWrappedArrayIsShared() {
    byte[] source = {1, 2};
    Bytes copy = Bytes.of(source);
    source[0] = 9;
    copy.toArray()[1] = 9;

    assertEquals("0102", copy.toHex());
    assertSame(source, Bytes.wrap(source).unsafeArray());
  }

  @Test
  void orderIsUnsignedAndAPrefixComesFirst() {
    assertEquals(
        List.of("", "7f", "7f00", "80"),
        Stream.of("80", "7f00", "", "7f").map(Bytes::fromHex).sorted().map(Bytes::toHex).toList());
  }

  @ParameterizedTest
  @CsvSource({"0,3,abc", "0,2,ab", "1,3,bc", "1,2,b", "3,3,''"})
  void aSliceEndsBeforeItsSecondIndex(int from, int to, String expected) {
    assertEquals(expected, ABC.slice(from, to).toUtf8());
  }

  @ParameterizedTest
  @CsvSource({"-1,1", "0,4", "2,1"})
  void aSliceLiesWithinItsByteString(int from, int to) {
    assertThrows(IllegalArgumentException.class, () -> ABC.slice(from, to));
  }

  @Test
  void aConcatenationStartsWithItsHead() {
    Bytes joined = ABC.concat(Bytes.utf8("de"));

    assertEquals(5, joined.size());
    assertEquals('d', joined.at(3));
    assertEquals(ABC, ABC.concat(Bytes.empty()));
    assertTrue(joined.startsWith(ABC));
    assertTrue(joined.startsWith(joined));
    assertFalse(ABC.startsWith(joined));
    assertFalse(joined.startsWith(Bytes.utf8("b")));
  }

  @Test
  void aValuePrintsWholeOnlyUpTo16Bytes() {
    String sixteen = "ab".repeat(16);

    assertEquals(sixteen, Bytes.fromHex(sixteen).toString());
    assertEquals(sixteen + "… (17 bytes)", Bytes.fromHex(sixteen + "cd").toString());
  }
}
