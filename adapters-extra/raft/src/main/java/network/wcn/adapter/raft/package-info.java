/**
 * Keeps the cluster view in a Raft group instead of a smart contract.
 *
 * <p>Start with {@code LedgerStateMachine}, the replicated state. {@code Voter} runs it on Apache
 * Ratis. Nodes and commands use {@code RaftClusterContract}, which needs no class of Ratis.
 *
 * @see "docs/operate/voters.md"
 */
@NullMarked
package network.wcn.adapter.raft;

import org.jspecify.annotations.NullMarked;
