package network.wcn.domain.auth;

import java.util.OptionalLong;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.StorageRequest;

/**
 * What {@link NodeRights} has to know about another node's request. It contains no key and no
 * value, so a node can check a request and pass it on without decoding it.
 *
 * @param keyspaceVersion of the caller, unsigned 64 bits
 * @param changesNodeRecords whether the request may change a record in {@link Namespace#OF_NODES}
 */
public record RequestSummary(OptionalLong keyspaceVersion, boolean changesNodeRecords) {
  public static RequestSummary of(StorageRequest request) {
    Operation operation = request.operation();
    return new RequestSummary(
        request.keyspaceVersion(),
        operation.namespace().equals(Namespace.OF_NODES) && !(operation instanceof Operation.Read));
  }
}
