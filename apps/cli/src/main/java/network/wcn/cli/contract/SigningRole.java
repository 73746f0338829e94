package network.wcn.cli.contract;

/** Whose key a command takes from the environment or the network's file if no option names one. */
public enum SigningRole {
  /** The network's owner: its key, also in AWS KMS. */
  OWNER,
  /** An operator: its key, or the remote signer of its node. */
  OPERATOR,
  /** A command that only shows an operator: it takes that operator's key, but no remote signer. */
  VIEWER
}
