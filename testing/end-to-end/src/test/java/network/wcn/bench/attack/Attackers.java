package network.wcn.bench.attack;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import network.wcn.adapter.quic.QuicStack;
import network.wcn.adapter.quic.netty.NettyStack;
import network.wcn.cli.file.NetworkFile;
import network.wcn.client.ClientNode;
import network.wcn.wire.handshake.IssuedCertificate;
import network.wcn.wire.identity.SecretKey;

/**
 * Attacks nodes over many connections at once, from many addresses.
 *
 * <p>Linux answers on all of 127.0.0.0/8, so every address of it can be an attacker's.
 */
public final class Attackers implements AutoCloseable {
  private static final int ADDRESSES = 100;
  private static final int IDENTITIES = 4;

  private final AtomicInteger addressesUsed = new AtomicInteger();
  private final List<QuicStack> stacks =
      Stream.<QuicStack>generate(
              () -> new NettyStack(IssuedCertificate.issue(SecretKey.random()), this::nextAddress))
          .limit(IDENTITIES)
          .toList();
  private final List<Runnable> ends = new ArrayList<>();
  private final LongAdder connections = new LongAdder();

  /**
   * Begins to attack all of {@code nodes} in all ways, over {@code count} connections. Returns when
   * all of them have begun.
   */
  public Attackers(int count, List<InetSocketAddress> nodes) throws InterruptedException {
    Attack[] attacks = Attack.values();
    for (int i = 0; i < count; i++) {
      QuicStack stack = stacks.get(i % stacks.size());
      InetSocketAddress node = nodes.get(i % nodes.size());
      Attack attack = attacks[i / nodes.size() % attacks.length];
      Attacker attacker = new Attacker(stack, node, attack, connections);
      ends.add(() -> stack.execute(attacker::leave));
      stack.execute(attacker::connect);
    }
    CountDownLatch begun = new CountDownLatch(stacks.size());
    stacks.forEach(stack -> stack.execute(begun::countDown));
    begun.await();
  }

  /**
   * Attacks a network until it is killed, and says once a second over how many connections.
   *
   * @param arguments the network's {@code devnet.json}, and the number of connections to try
   */
  public static void main(String[] arguments) throws InterruptedException {
    NetworkFile network = NetworkFile.read(Path.of(arguments[0]));
    List<InetSocketAddress> nodes =
        network.clientNodes().stream().map(ClientNode::address).toList();
    try (Attackers attackers = new Attackers(Integer.parseInt(arguments[1]), nodes)) {
      while (true) {
        System.out.println(attackers.connections.sum());
        Thread.sleep(1_000);
      }
    }
  }

  private InetAddress nextAddress() {
    int number = 1 + addressesUsed.getAndIncrement() % ADDRESSES;
    try {
      return InetAddress.getByAddress(new byte[] {127, 1, 0, (byte) number});
    } catch (UnknownHostException e) {
      throw new IllegalStateException("four bytes are an address", e);
    }
  }

  /** Returns how many connections are open. */
  public long connectionCount() {
    return connections.sum();
  }

  /** Lets all of them leave. */
  @Override
  public void close() {
    ends.forEach(Runnable::run);
    stacks.forEach(QuicStack::close);
  }
}
