package network.wcn.port.rpc;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Thrown if {@code WCN_TRANSPORT} names neither a built-in transport nor a {@link
 * TransportProvider}.
 */
public final class UnknownTransportException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public UnknownTransportException(String name) {
    super(
        "WCN_TRANSPORT is \"%s\"; expected one of %s. Other transports need their jar on the class path"
            .formatted(
                name,
                Stream.concat(
                        Stream.of("netty", "kwik"),
                        TransportProvider.installed().stream().map(TransportProvider::name))
                    .collect(Collectors.joining(", "))));
  }
}
