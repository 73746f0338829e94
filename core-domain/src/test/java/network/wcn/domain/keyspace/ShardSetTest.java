package network.wcn.domain.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;

class ShardSetTest {
  private static ShardSet.Range range(int first, int last) {
    return new ShardSet.Range(new ShardId(first), new ShardId(last));
  }

  private static ShardSet of(int first, int last) {
    return ShardSet.EMPTY.with(List.of(range(first, last)));
  }

  @Test
  void aRangeIncludesBothEnds() {
    assertEquals(3, range(2, 4).count());
    assertEquals("3 shards", of(2, 4).toString());
    assertTrue(of(2, 4).contains(new ShardId(4)));
    assertFalse(of(2, 4).contains(new ShardId(5)));
    assertThrows(IllegalArgumentException.class, () -> range(4, 3));
  }

  @Test
  void neighboursAreOneRange() {
    assertEquals(
        List.of(range(0, 4), range(9, 9)), of(0, 1).with(of(2, 4)).with(of(9, 9)).ranges());
  }

  @Test
  void setsOfTheSameShardsAreEqual() {
    assertEquals(of(3, 4), of(0, 4).and(of(3, 9)));
    assertNotEquals(of(3, 4), of(3, 5));
  }

  @Test
  void aNoteOfMissingShardsIsReadAsItWasWritten() {
    MissingShards note = new MissingShards(7, of(3, 9));

    assertEquals(note, MissingShards.fromBytes(note.toBytes()));
    assertThrows(
        IllegalArgumentException.class,
        () -> MissingShards.fromBytes(note.toBytes().concat(Bytes.utf8("x"))));
    assertThrows(IllegalArgumentException.class, () -> ShardSet.fromBytes(Bytes.empty()));
  }

  @Test
  void aReportOfTheSameLossTakesShardsOffAndOneOfALaterLossAddsThem() {
    MissingShards note = new MissingShards(7, of(0, 4));

    assertEquals(note, note.merge(new MissingShards(6, of(3, 9))));
    assertEquals(new MissingShards(7, of(3, 4)), note.merge(new MissingShards(7, of(3, 9))));
    assertEquals(new MissingShards(9, of(0, 9)), note.merge(new MissingShards(8, of(3, 9))));
  }

  @Test
  void copiedShardsAreNoLongerMissing() {
    MissingShards rest = new MissingShards(7, of(0, 4)).without(of(0, 3));

    assertFalse(rest.includesAnyOf(of(0, 3)));
    assertTrue(rest.includesAnyOf(of(3, 4)));
  }
}
