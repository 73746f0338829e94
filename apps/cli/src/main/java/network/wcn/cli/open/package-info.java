/**
 * The commands of an open network: opening it, joining and leaving, backing, and voting.
 *
 * @see "docs/staking/open-network.md"
 */
@NullMarked
package network.wcn.cli.open;

import org.jspecify.annotations.NullMarked;
