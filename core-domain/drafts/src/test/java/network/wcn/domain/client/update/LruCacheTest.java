package network.wcn.domain.client.update;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class LruCacheTest {
  @Test
  void keysWithOneHashCodeStayUntilTheCacheIsFull() {
    LruCache<String, Integer> cache = new LruCache<>(2);
    cache.put("Aa", 1);
    cache.put("BB", 2);
    cache.put("Aa", 3);
    assertEquals(Optional.of(2), cache.find("BB"));
    assertEquals(Optional.empty(), cache.evictedBy("Aa"));
    assertEquals(Optional.of(2), cache.evictedBy("new"));

    cache.put("new", 4);

    assertEquals(Optional.empty(), cache.find("BB"));
    assertEquals(Optional.of(3), cache.find("Aa"));
  }
}
