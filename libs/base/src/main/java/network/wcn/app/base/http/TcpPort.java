package network.wcn.app.base.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A bound TCP port with its event loops, which hands each new connection to its owner. */
public final class TcpPort implements AutoCloseable {
  private final EventLoopGroup loops;
  private final Channel socket;

  /**
   * Starts listening.
   *
   * @param name the prefix of the thread names
   * @param accept called for each new connection, on the connection's event loop
   * @throws IOException if the address cannot be bound
   */
  public TcpPort(
      String name,
      InetSocketAddress address,
      int eventLoops,
      int backlog,
      Consumer<SocketChannel> accept)
      throws IOException {
    this.loops =
        new MultiThreadIoEventLoopGroup(
            eventLoops,
            // Netty pools buffers and other objects only on its own kind of thread.
            new DefaultThreadFactory(name, /* daemon= */ true),
            NioIoHandler.newFactory());
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, backlog)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel connection) {
                    accept.accept(connection);
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      close();
      throw bound.cause() instanceof IOException e ? e : new IOException(bound.cause());
    }
    this.socket = bound.channel();
  }

  /** Returns the port number, even if the operating system has chosen it. */
  public int number() {
    return ((InetSocketAddress) socket.localAddress()).getPort();
  }

  /** Returns whether each event loop runs a task within {@code limit}. */
  public boolean isResponsive(Duration limit) {
    for (EventExecutor loop : loops) {
      if (!loop.isShuttingDown() && !loop.submit(() -> {}).awaitUninterruptibly(limit.toMillis())) {
        return false;
      }
    }
    return true;
  }

  /** Frees the port, and keeps the connections. */
  public void stopAccepting() {
    var _ = socket.close().awaitUninterruptibly();
  }

  /** Closes the port and all connections; a second call does nothing. */
  @Override
  public void close() {
    loops.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
