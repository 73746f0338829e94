/**
 * The commands of an open network: opening it, joining and leaving, backing, and voting.
 *
 * @see "docs/open-network.md"
 */
@NullMarked
package network.wcn.cli.open;

import org.jspecify.annotations.NullMarked;
