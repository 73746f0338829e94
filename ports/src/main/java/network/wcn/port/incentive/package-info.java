/**
 * Access to the staking and rewards contracts on a chain. Start reading at {@link
 * network.wcn.port.incentive.IncentiveContracts}.
 */
@NullMarked
package network.wcn.port.incentive;

import org.jspecify.annotations.NullMarked;
