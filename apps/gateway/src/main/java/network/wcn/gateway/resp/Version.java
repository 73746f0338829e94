package network.wcn.gateway.resp;

/** The version of RESP in which a connection gets its replies. */
public enum Version {
  RESP2,
  RESP3
}
