package network.wcn.port.cluster;

import network.wcn.domain.membership.ContractRefusal;

/** Thrown when a rule of the smart contract refuses a transaction; nothing changed. */
public final class ContractRefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient ContractRefusal refusal;

  public ContractRefusedException(ContractRefusal refusal) {
    super(refusal.toString());
    this.refusal = refusal;
  }

  public ContractRefusal refusal() {
    return refusal;
  }
}
