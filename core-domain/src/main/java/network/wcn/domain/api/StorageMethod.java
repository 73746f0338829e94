package network.wcn.domain.api;

import java.util.List;
import java.util.stream.Stream;

/**
 * The remote calls that read, write and copy records, served by nodes and databases. IDs from 14 on
 * are our extensions, and differ from one {@link Api} to another. The reference ends such a call
 * without a reply.
 *
 * @see "docs/internals/protocol.md#storage-api"
 */
public final class StorageMethod {
  public static final RpcMethod GET = RpcMethod.unary(0, "Get");
  public static final RpcMethod SET = RpcMethod.unary(1, "Set");
  public static final RpcMethod DEL = RpcMethod.unary(2, "Del");
  public static final RpcMethod SET_EXP = RpcMethod.unary(3, "SetExp");
  public static final RpcMethod GET_EXP = RpcMethod.unary(4, "GetExp");
  public static final RpcMethod HGET = RpcMethod.unary(5, "HGet");
  public static final RpcMethod HSET = RpcMethod.unary(6, "HSet");
  public static final RpcMethod HDEL = RpcMethod.unary(7, "HDel");
  public static final RpcMethod HSET_EXP = RpcMethod.unary(8, "HSetExp");
  public static final RpcMethod HGET_EXP = RpcMethod.unary(9, "HGetExp");
  public static final RpcMethod HCARD = RpcMethod.unary(10, "HCard");
  public static final RpcMethod HSCAN = RpcMethod.unary(11, "HScan");
  public static final RpcMethod READ_DATA = RpcMethod.stream(12, "ReadData");
  public static final RpcMethod WRITE_DATA = RpcMethod.stream(13, "WriteData");

  /** Sends a client's token, which grants access to its private namespaces on this connection. */
  public static final RpcMethod PRESENT_TOKEN = RpcMethod.unary(14, "PresentToken");

  /** Returns the node's time, by which a client corrects its own. */
  public static final RpcMethod GET_TIME = RpcMethod.unary(15, "GetTime");

  /** Drops all records of some shards from a database. */
  public static final RpcMethod FORGET = RpcMethod.stream(15, "Forget");

  /** Returns the shards of which a database may lack records. */
  public static final RpcMethod MISSING_SHARDS = RpcMethod.stream(16, "MissingShards");

  /** Asks a node to pass an operation on to a replica that the caller cannot reach. */
  public static final RpcMethod FORWARD = RpcMethod.unary(15, "Forward");

  /**
   * The ownership check: tells a database the caller's operator, and asks whether the caller may
   * use it.
   */
  public static final RpcMethod CLAIM = RpcMethod.unary(17, "Claim");

  /** Exchanges the latest database heartbeats with another node. */
  public static final RpcMethod HEARTBEATS = RpcMethod.unary(16, "Heartbeats");

  /** Carries a request of a full repair to another operator's node. */
  public static final RpcMethod REPAIR = RpcMethod.unary(17, "Repair");

  /** Carries the same requests from a node to its own database. */
  public static final RpcMethod REPAIR_DATABASE = RpcMethod.unary(18, "Repair");

  /** The twelve operations on records and maps; the index of each is its ID. */
  public static final List<RpcMethod> OPERATIONS =
      List.of(GET, SET, DEL, SET_EXP, GET_EXP, HGET, HSET, HDEL, HSET_EXP, HGET_EXP, HCARD, HSCAN);

  /** The operations that change a record. */
  public static final List<RpcMethod> WRITES = List.of(SET, DEL, SET_EXP, HSET, HDEL, HSET_EXP);

  static final List<RpcMethod> COMMON_METHODS =
      Stream.concat(OPERATIONS.stream(), Stream.of(READ_DATA, WRITE_DATA)).toList();

  /** What clients may ask of nodes. */
  static final List<RpcMethod> COORDINATOR_METHODS =
      Stream.concat(COMMON_METHODS.stream(), Stream.of(PRESENT_TOKEN, GET_TIME)).toList();

  /** What nodes may ask of each other. */
  static final List<RpcMethod> REPLICA_METHODS =
      Stream.concat(COMMON_METHODS.stream(), Stream.of(FORWARD, HEARTBEATS, REPAIR)).toList();

  /** What nodes may ask of their own database. */
  static final List<RpcMethod> DATABASE_METHODS =
      Stream.concat(
              COMMON_METHODS.stream(), Stream.of(FORGET, MISSING_SHARDS, CLAIM, REPAIR_DATABASE))
          .toList();

  private StorageMethod() {}
}
