package com.example.chain;

import java.math.BigInteger;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.Ledger;
import network.wcn.domain.membership.LedgerOutcome;
import network.wcn.port.cluster.ContractDeployment;
import network.wcn.port.cluster.ContractRefusedException;
import network.wcn.port.cluster.DeploymentCost;

/** Creates a network by writing its block 0. Nothing has to be paid. */
record FolderDeployment(Path root, OperatorId account) implements ContractDeployment {
  @Override
  public long chainId() {
    return 0;
  }

  @Override
  public DeploymentCost cost(Genesis genesis) {
    requireOwner(genesis);
    return new DeploymentCost(
        BigInteger.ZERO, BigInteger.ZERO, BigInteger.ZERO, Optional.empty(), BigInteger.ZERO);
  }

  /** The address is a hash of the genesis, so a repeated deployment finds the same network. */
  @Override
  public OperatorId deploy(Genesis genesis) {
    requireOwner(genesis);
    if (Ledger.initialize(genesis) instanceof LedgerOutcome.Refused refused) {
      throw new ContractRefusedException(refused.refusal());
    }
    String block = BlockText.of(genesis);
    OperatorId network = new OperatorId(sha256(block).slice(0, OperatorId.SIZE_BYTES));
    boolean _ = new Blocks(root, network).append(0, block);
    return network;
  }

  private void requireOwner(Genesis genesis) {
    if (!genesis.owner().equals(account)) {
      throw new IllegalArgumentException(
          "the owner must be " + account + ", got " + genesis.owner());
    }
  }

  private static Bytes sha256(String text) {
    try {
      return Bytes.wrap(MessageDigest.getInstance("SHA-256").digest(Bytes.utf8(text).toArray()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  @Override
  public void close() {}
}
