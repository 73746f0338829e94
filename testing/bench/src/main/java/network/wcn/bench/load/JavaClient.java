package network.wcn.bench.load;

import java.time.Duration;
import java.util.List;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.port.time.WallClock;

/**
 * Performs a benchmark's operations with the Java client library, as an application does. The
 * library chooses nodes, versions and timeouts itself.
 */
public final class JavaClient implements LoadClient {
  private final WcnClient client;
  private final Records records;

  /** Takes ownership of a connected client. All operations use {@code namespace}. */
  public JavaClient(WcnClient client, Namespace namespace) {
    this(client, client.namespace(namespace));
  }

  /**
   * Takes ownership of a connected client. All operations use the namespace of {@code records},
   * which may be private.
   */
  public JavaClient(WcnClient client, Records records) {
    this.client = client;
    this.records = records;
  }

  Records records() {
    return records;
  }

  @Override
  public Answer ask(Operation operation) {
    try {
      return perform(operation);
    } catch (OperationException e) {
      throw new CallFailedException(e.kind().label());
    }
  }

  private Answer perform(Operation operation) {
    return switch (operation) {
      case Operation.Get get ->
          new Answer.Found(
              get.recordKey() instanceof RecordKey.Field field
                  ? records.hget(field.key(), field.field())
                  : records.get(get.key()));
      case Operation.GetExp get ->
          new Answer.Expires(
              get.recordKey() instanceof RecordKey.Field field
                  ? records.hgetExp(field.key(), field.field())
                  : records.getExp(get.key()));
      case Operation.HCard count -> new Answer.Cardinality(records.hcard(count.key()));
      case Operation.HScan scan ->
          new Answer.Page(records.hscan(scan.key(), scan.count(), scan.cursor()));
      case Operation.Write write -> {
        if (write.recordKey() instanceof RecordKey.Field field) {
          writeField(write, field.field());
        } else {
          writeSingle(write);
        }
        yield new Answer.Done();
      }
      case Operation.Extension other -> throw new IllegalArgumentException("unexpected: " + other);
    };
  }

  private void writeSingle(Operation.Write write) {
    switch (write) {
      case Operation.Set set -> records.set(set.key(), set.value(), ttl(set.expiration()));
      case Operation.Del del -> records.del(del.key());
      case Operation.SetExp set -> records.setExp(set.key(), ttl(set.expiration()));
    }
  }

  private void writeField(Operation.Write write, Bytes field) {
    switch (write) {
      case Operation.Set set -> records.hset(set.key(), field, set.value(), ttl(set.expiration()));
      case Operation.Del del -> records.hdel(del.key(), field);
      case Operation.SetExp set -> records.hsetExp(set.key(), field, ttl(set.expiration()));
    }
  }

  private static Duration ttl(Expiration expiration) {
    return Duration.ofSeconds(expiration.unixSeconds() - WallClock.system().unixSeconds());
  }

  @Override
  public List<String> unreachable() {
    return List.of();
  }

  @Override
  public LoadClient withCallTimeout(Duration timeout) {
    return this;
  }

  @Override
  public void close() {
    client.close();
  }
}
