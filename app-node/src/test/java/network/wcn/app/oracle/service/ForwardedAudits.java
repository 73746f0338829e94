package network.wcn.app.oracle.service;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.DirectMethod;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.direct.DirectRequest;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.wire.storage.DirectCodec;
import network.wcn.wire.storage.StorageCodec;

/**
 * An oracle's transport on which one operator, like the reference, takes no direct calls. A test
 * can replace the answers to that operator's audits, and leave those to its probes alone.
 */
final class ForwardedAudits {
  /** The records of probes live for less than this, and those of audits for more. */
  private static final long HOUR_SECONDS = 3_600;

  private final int slot;
  private final Set<Bytes> auditKeys = ConcurrentHashMap.newKeySet();
  private volatile Function<PeerId, Optional<StorageResponse>> answers = _ -> Optional.empty();
  private volatile boolean hidesHeaders;
  private volatile boolean takesDirectCalls;

  ForwardedAudits(int slot) {
    this.slot = slot;
  }

  /** Sets what each forwarding node answers from now on; nothing for the true answer. */
  void answer(Function<PeerId, Optional<StorageResponse>> byForwarder) {
    answers = byForwarder;
  }

  /** Makes the operator's database answer without metadata, like the reference. */
  void hideHeaders() {
    hidesHeaders = true;
  }

  void switchToJavaNodes() {
    takesDirectCalls = true;
  }

  RpcTransport around(RpcTransport real) {
    return proxy(
        RpcTransport.class,
        (_, method, arguments) -> {
          if (!(arguments[0] instanceof LinkTarget target && target.api() == Api.DIRECT)) {
            return call(real, method, arguments);
          }
          return around(real.dial(target, (LinkSettings) arguments[1]));
        });
  }

  private RpcLink around(RpcLink real) {
    return proxy(
        RpcLink.class,
        (_, method, arguments) -> {
          if (!takesDirectCalls
              && real.target().peer().equals(LocalNetwork.nodeKey(slot).peerId())
              && Set.of("isOpen", "awaitOpen").contains(method.getName())) {
            return false;
          }
          if (!method.getName().equals("callAndWait") || arguments[0].equals(DirectMethod.HELLO)) {
            return call(real, method, arguments);
          }
          DirectRequest request =
              DirectCodec.decodeRequest((RpcMethod) arguments[0], (Bytes) arguments[1]);
          Optional<StorageResponse> replaced =
              asksForAudit(request) ? answers.apply(real.target().peer()) : Optional.empty();
          StorageResponse response =
              replaced.isPresent()
                  ? replaced.get()
                  : StorageCodec.decodeResponse(
                      (RpcMethod) arguments[0], (Bytes) call(real, method, arguments));
          return StorageCodec.encodeResponse(
              hidesHeaders
                      && request.replica().equals(TestNetwork.operator(slot))
                      && response instanceof StorageResponse.Succeeded succeeded
                  ? StorageResponse.of(succeeded.answer())
                  : response);
        });
  }

  private boolean asksForAudit(DirectRequest direct) {
    Operation operation = direct.request().operation();
    if (operation instanceof Operation.Set set
        && direct.replica().equals(TestNetwork.operator(slot))
        && set.expiration().unixSeconds() > set.version().unixSeconds() + HOUR_SECONDS) {
      auditKeys.add(set.key());
    }
    return operation instanceof Operation.Get && auditKeys.contains(operation.key());
  }

  static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  static Object call(Object real, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(real, arguments);
    } catch (InvocationTargetException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }
}
