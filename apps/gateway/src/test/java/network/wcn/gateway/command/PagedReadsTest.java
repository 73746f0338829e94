package network.wcn.gateway.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;
import network.wcn.client.InMemoryNetwork;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.Store;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PagedReadsTest {
  private static final Bytes KEY = Bytes.utf8("hash");

  private final InMemoryNetwork network = new InMemoryNetwork(Records.UNLIMITED);
  @AutoClose private final WcnClient client = network.connect();

  @Test
  void aKeyThatDoesNotChangeIsReadOnce() {
    assertThat(lastRun(/* changes= */ 0, /* allowsNonAtomic= */ false)).isEqualTo(Reply.of(1));
  }

  @Test
  void aReadThatOverlapsAChangeIsRepeated() {
    assertThat(lastRun(/* changes= */ 3, /* allowsNonAtomic= */ false)).isEqualTo(Reply.of(4));
  }

  @Test
  void aKeyThatKeepsChangingIsRefusedUnlessTheGatewayAllowsThat() {
    assertThatThrownBy(() -> lastRun(/* changes= */ 4, /* allowsNonAtomic= */ false))
        .isInstanceOf(ErrorReplyException.class)
        .hasMessageStartingWith("TRYAGAIN ");
    assertThat(lastRun(/* changes= */ 4, /* allowsNonAtomic= */ true)).isEqualTo(Reply.of(4));
  }

  /** Returns the number of the run that replies, if a field is written during the first ones. */
  private Reply lastRun(int changes, boolean allowsNonAtomic) {
    Store store =
        new Store(
            client.records(),
            network::now,
            new Store.Options(Records.UNLIMITED, false, allowsNonAtomic, false));
    AtomicInteger runs = new AtomicInteger();
    return PagedReads.snapshot(
        store,
        KEY,
        _ -> {
          if (runs.incrementAndGet() <= changes) {
            client.records().at(store.location(KEY), KEY).set(Bytes.empty(), Expiration.NEVER);
          }
          return Reply.of(runs.get());
        });
  }
}
