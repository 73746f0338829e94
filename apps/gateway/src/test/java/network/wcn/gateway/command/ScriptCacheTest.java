package network.wcn.gateway.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import network.wcn.domain.Bytes;
import network.wcn.gateway.lua.Script;
import org.junit.jupiter.api.Test;

class ScriptCacheTest {
  private static Script script(int number) {
    return new Script(Bytes.utf8("return " + number));
  }

  @Test
  void aFullCacheEvictsTheLeastRecentlyUsedAndPrefersToKeepLoadedScripts() {
    ScriptCache cache = new ScriptCache(1000);
    Script loaded = cache.add(script(0), /* isLoaded= */ true);
    Script used = cache.add(script(1), /* isLoaded= */ false);
    for (int i = 2; i < 10; i++) {
      Script _ = cache.add(script(i), /* isLoaded= */ false);
      assertThat(cache.find(used.sha())).isPresent();
    }
    assertThat(cache.find(loaded.sha())).isPresent();
    for (int i = 10; i < 20; i++) {
      Script _ = cache.add(script(i), /* isLoaded= */ true);
    }
    assertEquals(3, cache.count());
  }
}
