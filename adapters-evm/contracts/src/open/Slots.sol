// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Cluster} from "../Cluster.sol";

/// Sets of a cluster's operators, as masks in which bit i stands for slot i.
library Slots {
    /// Fewer operators cannot hold five replicas, whatever the cluster's settings say.
    uint256 internal constant MIN_MEMBERS = 5;

    /// The target while a migration runs, and else the members.
    function newestKeyspace(Cluster cluster) internal view returns (uint256 mask) {
        (mask,) = keyspace(cluster, 0);
    }

    /// The newest has the age 0, and the one before it 1.
    function keyspace(Cluster cluster, uint64 age) internal view returns (uint256 mask, uint8 strategy) {
        return cluster.keyspaces((cluster.keyspaceVersion() + age) % 2);
    }

    function copying(Cluster cluster) internal view returns (uint256 mask) {
        (,,, mask) = cluster.migration();
    }

    /// The operator in the lowest slot of a mask that is not empty.
    function firstOf(Cluster cluster, uint256 mask) internal view returns (address) {
        return cluster.getOperatorAt(uint8(Math.log2(lowest(mask))));
    }

    /// Only the lowest slot of a mask that is not empty.
    function lowest(uint256 mask) internal pure returns (uint256) {
        return mask & ~(mask - 1);
    }

    function count(uint256 mask) internal pure returns (uint256 slots) {
        for (; mask != 0; mask &= mask - 1) {
            slots++;
        }
    }
}
