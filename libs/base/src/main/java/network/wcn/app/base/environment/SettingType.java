package network.wcn.app.base.environment;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.app.base.input.Host;
import network.wcn.app.base.input.HostName;
import network.wcn.app.base.input.TypedAddress;
import network.wcn.app.base.input.UserPath;
import network.wcn.app.base.input.WrongValueException;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.AccountKey;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.Labels;
import network.wcn.port.cluster.ChainProvider;
import network.wcn.wire.identity.SecretKey;

/**
 * The type of a setting: how its text is parsed, and what a valid value looks like.
 *
 * @param expected describes a valid value, as a phrase that follows "expected"
 * @param secret whether the text must not be printed
 * @param placeholder supplies a stand-in for an invalid value, so that the other settings are still
 *     checked; the stand-in is never used, because {@link Environment#finish} throws
 * @param parser parses the text; throws {@link IllegalArgumentException} if it is invalid
 */
public record SettingType<T>(
    String expected, boolean secret, Supplier<T> placeholder, Function<String, T> parser) {
  private static final int KEY_SIZE_BYTES = 32;
  private static final Pattern LIST_SEPARATOR = Pattern.compile("[,\\s\\h]+");
  private static final Inet4Address LOOPBACK = HostName.literal("127.0.0.1");
  private static final PeerId PLACEHOLDER_PEER =
      PeerId.ofEd25519(Bytes.wrap(new byte[KEY_SIZE_BYTES]));

  public static final SettingType<Boolean> FLAG =
      named("true or false", false, Map.of("true", true, "false", false));

  public static final SettingType<String> TEXT = nonSecret("a string", "", text -> text);

  /** The label of an operator's region, in any letter case. */
  public static final SettingType<String> REGION =
      nonSecret("up to 16 letters, digits and hyphens, like eu", "", Labels::parseRegion);

  /** A UDP or TCP port; 0 lets the system choose. */
  public static final SettingType<Integer> PORT = integer(0, 65_535);

  public static final SettingType<Inet4Address> IPV4_ADDRESS =
      nonSecret("an IPv4 address such as 10.0.0.1", LOOPBACK, HostName::literal);

  /** An address, or a name that a server looks up whenever it needs it. */
  public static final SettingType<Host> SERVER_HOST =
      nonSecret("an IPv4 address or a host name", Host.parse("127.0.0.1"), Host::parse);

  /** For commands: an address, or a name that is looked up once, when it is read. */
  public static final SettingType<Inet4Address> HOST =
      nonSecret("an IPv4 address or a host name", LOOPBACK, HostName::resolve);

  /** An IPv4 or IPv6 address; no name. */
  public static final SettingType<InetAddress> IP_ADDRESS =
      nonSecret(
          "an IPv4 or IPv6 address",
          InetAddress.getLoopbackAddress(),
          text -> text.contains(":") ? InetAddress.ofLiteral(text) : HostName.literal(text));

  /** The base58 peer ID of an Ed25519 key. Peers with other kinds of key cannot connect. */
  public static final SettingType<PeerId> PEER_ID =
      nonSecret("a peer ID such as 12D3KooW...", PLACEHOLDER_PEER, SettingType::peer);

  public static final SettingType<OperatorId> ADDRESS =
      nonSecret("an address: 0x and 40 hex digits", OperatorId.ZERO, OperatorId::parse);

  /** An address that receives money or a role. A wrong checksum is rejected. */
  public static final SettingType<OperatorId> RECIPIENT =
      nonSecret(ADDRESS.expected(), OperatorId.ZERO, TypedAddress::parseRecipient);

  public static final SettingType<Path> PATH = nonSecret("a path", Path.of("."), UserPath::parse);

  /** The identity of a node or a database: the seed of an Ed25519 key in base64. */
  public static final SettingType<SecretKey> SECRET_KEY =
      new SettingType<>(
          "standard base64 of 32 bytes",
          /* secret= */ true,
          () -> new SecretKey(Bytes.wrap(new byte[KEY_SIZE_BYTES])),
          SecretKey::parse);

  /** The key that encrypts addresses on chain: 64 hex digits with an optional {@code 0x} prefix. */
  public static final SettingType<ClusterKey> CLUSTER_KEY =
      new SettingType<>(
          "64 hex digits",
          /* secret= */ true,
          () -> new ClusterKey(Bytes.wrap(new byte[KEY_SIZE_BYTES])),
          ClusterKey::parse);

  /** The key of an account that signs transactions. */
  public static final SettingType<String> ACCOUNT_KEY =
      new SettingType<>(
          "64 hex digits that are a secp256k1 key",
          /* secret= */ true,
          () -> "",
          AccountKey::check);

  public static final SettingType<Long> CHAIN_ID =
      nonSecret("a chain ID, 1 or more", 1L, text -> number(text, 1, Long.MAX_VALUE));

  /** The URL of an EVM RPC provider, or a URL whose scheme a {@link ChainProvider} handles. */
  public static final SettingType<URI> PROVIDER_URL =
      url(
          Stream.concat(
                  Stream.of("wss", "https", "ws", "http"),
                  ChainProvider.installed().stream().map(ChainProvider::scheme))
              .toList());

  /** The URL of a service that signs transactions. */
  public static final SettingType<URI> SIGNER_URL = url(List.of("http", "https"));

  /** The highest gas price that a transaction offers. */
  public static final SettingType<Integer> GAS_PRICE_GWEI = integer(1, 1_000_000);

  public static final SettingType<Duration> MILLIS =
      nonSecret("an integer, in milliseconds", Duration.ZERO, text -> Duration.ofMillis(u32(text)));

  public static final SettingType<Duration> SECONDS =
      nonSecret("an integer, in seconds", Duration.ZERO, text -> Duration.ofSeconds(u32(text)));

  /** The interval of a periodic task, in seconds; at most a year. */
  public static final SettingType<Duration> INTERVAL =
      nonSecret(
          "an integer from 1 to 31622400",
          Duration.ofDays(1),
          text -> Duration.ofSeconds(number(text, 1, 31_622_400)));

  /**
   * Parses {@code text}.
   *
   * @throws WrongValueException if it is invalid; the message never contains a secret
   */
  public T parse(String text) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      String found = secret ? WrongValueException.HIDDEN : WrongValueException.showing(text);
      throw new WrongValueException(WrongValueException.reasonOf(e, found));
    }
  }

  public static SettingType<Integer> integer(int min, int max) {
    return nonSecret(
        "an integer from " + min + " to " + max, min, text -> (int) number(text, min, max));
  }

  public static SettingType<Long> bytes(long min) {
    return nonSecret(
        "an integer, in bytes, at least " + min, min, text -> number(text, min, Long.MAX_VALUE));
  }

  public static <T> SettingType<List<T>> listOf(SettingType<T> element) {
    return new SettingType<>(
        "a comma-separated list: " + element.expected(),
        element.secret(),
        List::of,
        text -> elements(text, element));
  }

  private static <T> List<T> elements(String text, SettingType<T> element) {
    List<String> words =
        LIST_SEPARATOR.splitAsStream(text).filter(word -> !word.isEmpty()).toList();
    if (words.isEmpty()) {
      // An empty list of allowed peers would allow everyone.
      throw new WrongValueException("is an empty list");
    }
    List<T> values = new ArrayList<>();
    for (String word : words) {
      try {
        values.add(element.parse(word));
      } catch (WrongValueException e) {
        String entry = words.size() == 1 ? "" : "entry " + (values.size() + 1) + " ";
        throw new WrongValueException(entry + e.getMessage());
      }
    }
    return List.copyOf(values);
  }

  /** One of {@code choices}, which are in lower case. */
  public static SettingType<String> oneOf(String... choices) {
    return named(
        "one of " + String.join(", ", choices),
        choices[0],
        Arrays.stream(choices).collect(Collectors.toMap(choice -> choice, choice -> choice)));
  }

  /** One of the constants of {@code choices}, written in lower case. */
  public static <E extends Enum<E>> SettingType<E> oneOf(Class<E> choices) {
    Map<String, E> byName = new LinkedHashMap<>();
    for (E choice : choices.getEnumConstants()) {
      byName.put(choice.name().toLowerCase(Locale.ROOT), choice);
    }
    return named(
        "one of " + String.join(", ", byName.keySet()), choices.getEnumConstants()[0], byName);
  }

  private static <T> SettingType<T> named(String expected, T placeholder, Map<String, T> choices) {
    return nonSecret(
        expected,
        placeholder,
        text ->
            Optional.ofNullable(choices.get(text.toLowerCase(Locale.ROOT)))
                .orElseThrow(() -> new IllegalArgumentException("no such choice")));
  }

  /** A URL with one of these schemes and a host; not printed, since it may hold a password. */
  public static SettingType<URI> url(List<String> schemes) {
    return new SettingType<>(
        "a URL that begins with " + String.join(":// or ", schemes) + "://",
        /* secret= */ true,
        () -> URI.create(schemes.getFirst() + "://localhost"),
        text -> {
          URI url = URI.create(text);
          if (url.getHost() == null || !schemes.contains(String.valueOf(url.getScheme()))) {
            throw new IllegalArgumentException("no such URL");
          }
          return url;
        });
  }

  /** Returns a type whose text is not secret, and so may be printed. */
  public static <T> SettingType<T> nonSecret(
      String expected, T placeholder, Function<String, T> parser) {
    return new SettingType<>(expected, /* secret= */ false, () -> placeholder, parser);
  }

  private static long u32(String text) {
    return number(text, 0, 0xffff_ffffL);
  }

  private static long number(String text, long min, long max) {
    // Long.parseLong would also accept non-ASCII digits and "-0".
    if (!text.chars().allMatch(c -> c >= '0' && c <= '9')) {
      throw new IllegalArgumentException("not a number");
    }
    long value = Long.parseLong(text);
    if (value < min || value > max) {
      throw new IllegalArgumentException("out of range");
    }
    return value;
  }

  private static PeerId peer(String text) {
    PeerId peer = PeerId.parse(text);
    if (peer.publicKey().isEmpty()) {
      throw new IllegalArgumentException("\"" + text + "\" is not the peer ID of an Ed25519 key");
    }
    return peer;
  }
}
