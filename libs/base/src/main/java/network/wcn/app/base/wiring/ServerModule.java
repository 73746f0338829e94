package network.wcn.app.base.wiring;

import dagger.Module;
import dagger.Provides;
import jakarta.inject.Singleton;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.app.base.input.Host;
import network.wcn.app.base.lifecycle.CommonSettings;
import network.wcn.app.base.memory.MemoryBudget;
import network.wcn.app.base.metrics.PeerLabels;
import network.wcn.app.base.metrics.PrivateMetrics;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.port.memory.MemoryBreaker;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.transport.ResolvingTransport;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import org.slf4j.LoggerFactory;

/** Tells Dagger which transport, clocks and metrics nodes and databases use. */
@Module
public final class ServerModule {
  private ServerModule() {}

  @Provides
  @Singleton
  static Ticker ticker() {
    return Ticker.system();
  }

  @Provides
  @Singleton
  static WallClock clock() {
    return WallClock.system();
  }

  @Provides
  @Singleton
  static PrometheusMetrics metrics(Ticker ticker) {
    return new PrometheusMetrics(ticker);
  }

  @Provides
  @Singleton
  static RpcTransport transport(
      CommonSettings settings,
      PrometheusMetrics metrics,
      Ticker ticker,
      TransportExtension extension) {
    PeerLabels shown = settings.peerLabels();
    QuicLibrary library = QuicLibrary.chosen(settings.quicLibrary());
    int loops = settings.eventLoopsFor(Runtime.getRuntime().availableProcessors());
    LoggerFactory.getLogger(ServerModule.class)
        .atInfo()
        .addKeyValue("event_loops", loops)
        .log("QUIC runs with {}", library);
    RpcTransport quic =
        new ResolvingTransport(
            library.open(
                QuicSettings.of(settings.secretKey())
                    .withMemory(
                        MemoryBudget.ofProcess().transportBytes(), MemoryBreaker.ofProcess())
                    .withMetrics(new PrivateMetrics(metrics, shown), shown != PeerLabels.NONE),
                loops),
            Host.rememberingResolver(),
            ticker);
    return extension.extend(quic, metrics);
  }
}
