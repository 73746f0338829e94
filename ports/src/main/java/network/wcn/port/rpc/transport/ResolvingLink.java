package network.wcn.port.rpc.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * A link to a host name. It is not open until the name resolves, and follows it when it moves.
 *
 * <p>An open connection is given up only for one that has opened, so a wrong answer of the resolver
 * interrupts nothing. Of several addresses, it takes one at which the peer answers.
 */
final class ResolvingLink implements RpcLink {
  private static final Duration TRIAL = Duration.ofSeconds(2);

  /** How soon a caller that waits for this link notices that it has another address. */
  private static final Duration WAIT_STEP = Duration.ofMillis(20);

  private final LinkTarget target;
  private final Supplier<List<InetAddress>> addresses;
  private final Function<LinkTarget, RpcLink> dialer;
  private final Ticker ticker;
  private final CountDownLatch closed = new CountDownLatch(1);

  /** Changed under this object's lock. */
  private volatile Optional<RpcLink> current = Optional.empty();

  ResolvingLink(
      LinkTarget target,
      Supplier<List<InetAddress>> addresses,
      Function<LinkTarget, RpcLink> dialer,
      Ticker ticker) {
    this.target = target;
    this.addresses = addresses;
    this.dialer = dialer;
    this.ticker = ticker;
  }

  /** Looks the name up again and again; returns when the link is closed. */
  void follow(Duration interval) {
    try {
      do {
        check();
      } while (!closed.await(interval.toNanos(), TimeUnit.NANOSECONDS));
    } catch (InterruptedException | LinkException _) {
      close(); // Dialling fails only when the transport is closed.
    }
  }

  private void check() {
    List<InetSocketAddress> others = new ArrayList<>();
    addresses
        .get()
        .forEach(ip -> others.add(new InetSocketAddress(ip, target.address().getPort())));
    boolean isListed = current.map(link -> others.remove(link.target().address())).orElse(false);
    for (InetSocketAddress address : others) {
      if (isClosed() || (isListed && isOpen())) {
        return;
      }
      RpcLink next = dialer.apply(new LinkTarget(target.peer(), address, target.api()));
      if ((!isListed && !isOpen()) || next.awaitOpen(Deadline.after(ticker, TRIAL))) {
        use(next);
        return;
      }
      next.close();
    }
  }

  private synchronized void use(RpcLink next) {
    if (isClosed()) {
      next.close();
      return;
    }
    Optional<RpcLink> former = current;
    current = Optional.of(next);
    former.ifPresent(RpcLink::close);
  }

  private boolean isClosed() {
    return closed.getCount() == 0;
  }

  private LinkException unresolved() {
    return new LinkException(
        LinkException.Kind.NOT_CONNECTED,
        "no address is found for " + target.address().getHostString());
  }

  @Override
  public LinkTarget target() {
    return target;
  }

  @Override
  public boolean isOpen() {
    return current.map(RpcLink::isOpen).orElse(false);
  }

  @Override
  public Optional<LinkException> lastFailure() {
    return current.map(RpcLink::lastFailure).orElseGet(() -> Optional.of(unresolved()));
  }

  @Override
  public Duration roundTrip() {
    return current.map(RpcLink::roundTrip).orElse(Duration.ZERO);
  }

  @Override
  public void call(RpcMethod method, Bytes request, Deadline deadline, CallOutcome outcome) {
    current.ifPresentOrElse(
        link -> link.call(method, request, deadline, outcome), () -> outcome.failed(unresolved()));
  }

  @Override
  public FrameStream open(RpcMethod method, Deadline deadline) {
    return current.orElseThrow(this::unresolved).open(method, deadline);
  }

  @Override
  public boolean awaitOpen(Deadline deadline) {
    while (!isOpen()) {
      if (isClosed() || deadline.hasPassed(ticker) || Thread.currentThread().isInterrupted()) {
        return false;
      }
      Deadline step = deadline.earlier(Deadline.after(ticker, WAIT_STEP));
      if (!current.map(link -> link.awaitOpen(step)).orElse(false)) {
        LockSupport.parkNanos(step.remainingNanos(ticker));
      }
    }
    return true;
  }

  @Override
  public synchronized void close() {
    closed.countDown();
    current.ifPresent(RpcLink::close);
  }
}
