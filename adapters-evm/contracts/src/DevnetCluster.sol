// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {StorageSlot} from "@openzeppelin/contracts/utils/StorageSlot.sol";
import {Cluster} from "./Cluster.sol";

/// The cluster on a test chain that skips days. Nodes begin a migration at the time that the contract names, so this one
/// subtracts how far the chain is ahead of their clock. The devnet writes that number into the storage of its chain.
contract DevnetCluster is Cluster {
    bytes32 private constant SECONDS_AHEAD = keccak256("wcn.devnet.secondsAhead");

    /// Each change ends with this.
    function _nextVersion() internal override returns (uint128) {
        uint64 ahead = uint64(StorageSlot.getUint256Slot(SECONDS_AHEAD).value);
        if (msg.sig == this.startMigration.selector) migration.startedAt -= ahead;
        if (msg.sig == this.abortMigration.selector) migration.abortedAt -= ahead;
        return super._nextVersion();
    }
}
