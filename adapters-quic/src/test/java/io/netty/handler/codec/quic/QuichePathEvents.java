package io.netty.handler.codec.quic;

import network.wcn.adapter.quic.udp.QuicEngine;
import org.jspecify.annotations.NullMarked;

/** Lets tests look into quiche's queue of path events. */
@NullMarked
public final class QuichePathEvents {
  private QuichePathEvents() {}

  /** Empties the queue of a {@link QuicheConnection}, and returns how many events it held. */
  public static int take(QuicEngine engine) {
    long connection = ((QuicheConnection) engine).pointer();
    int count = 0;
    for (long event = Quiche.quiche_conn_path_event_next(connection);
        event > 0;
        event = Quiche.quiche_conn_path_event_next(connection)) {
      Quiche.quiche_path_event_free(event);
      count++;
    }
    return count;
  }
}
