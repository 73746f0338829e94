package network.wcn.client.wiring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.adapter.quic.library.QuicLibrary;
import org.junit.jupiter.api.Test;

class FallbackNoticeTest {
  private final List<String> warnings = new ArrayList<>();
  private final FallbackNotice notice = new FallbackNotice(warnings::add);

  @Test
  void theUnauditedQuicIsNamedOnceIfNobodyChoseIt() {
    notice.opened(QuicLibrary.NETTY, Optional.empty());
    notice.opened(QuicLibrary.KWIK, Optional.of("kwik"));
    assertEquals(List.of(), warnings);

    notice.opened(QuicLibrary.KWIK, Optional.empty());
    notice.opened(QuicLibrary.KWIK, Optional.of("netty"));

    assertEquals(1, warnings.size());
    assertTrue(warnings.getFirst().contains("no external audit"));
  }
}
