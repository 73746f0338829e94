package network.wcn.app.network;

import java.lang.module.Configuration;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.security.Security;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Resolves the names below {@code .test} in this JVM, to the addresses that a test gives them. */
public final class TestNames extends InetAddressResolverProvider {
  private static final Map<String, InetAddress> ADDRESSES = new ConcurrentHashMap<>();

  static void point(String name, String address) {
    ADDRESSES.put(name, InetAddress.ofLiteral(address));
  }

  @Override
  public InetAddressResolver get(Configuration system) {
    Security.setProperty("networkaddress.cache.ttl", "0");
    return new InetAddressResolver() {
      @Override
      public Stream<InetAddress> lookupByName(String name, LookupPolicy policy)
          throws UnknownHostException {
        return name.endsWith(".test")
            ? Stream.ofNullable(ADDRESSES.get(name))
            : system.builtinResolver().lookupByName(name, policy);
      }

      @Override
      public String lookupByAddress(byte[] address) throws UnknownHostException {
        return system.builtinResolver().lookupByAddress(address);
      }
    };
  }

  @Override
  public String name() {
    return "names of tests";
  }
}
