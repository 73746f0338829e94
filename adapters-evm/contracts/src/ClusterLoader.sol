// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {Cluster, NodeOperator, Settings} from "./Cluster.sol";

/// Does in several transactions what `Cluster.initialize` does in one, for networks that need more gas than one
/// transaction may have (EIP-7825).
///
/// A new proxy points here until `finish`; its version is 0 meanwhile. Inheritance gives this contract the storage
/// layout of `Cluster`. The deployer checks the number of operators and the size of their data.
contract ClusterLoader is Cluster {
    error AlreadyFinished();
    error NotTheNextSlot();

    modifier whileLoading() {
        if (version != 0) revert AlreadyFinished();
        _;
    }

    /// Called once, by the constructor of the proxy.
    function begin(Settings calldata initialSettings) external initializer {
        __Ownable_init(msg.sender);
        settings = initialSettings;
    }

    /// Adds operators to the slots and to the first keyspace. A batch that is sent twice is refused.
    function load(uint8 firstSlot, NodeOperator[] calldata operators) external onlyOwner whileLoading {
        uint256 mask = operatorBitmask;
        if (mask != (uint256(1) << firstSlot) - 1) revert NotTheNextSlot();
        if (firstSlot + operators.length > MAX_OPERATORS) revert TooManyOperators();

        for (uint256 i = 0; i < operators.length; ++i) {
            uint256 slot = firstSlot + i;
            operatorSlots[slot] = operators[i];
            operatorSlotIndexes[operators[i].addr] = uint8(slot);
            mask |= uint256(1) << slot;
        }
        operatorBitmask = mask;
        keyspaces[0].operatorBitmask = mask;
    }

    /// Points the proxy to the code of `Cluster`, which leaves nothing of this contract in use.
    function finish(address implementation) external onlyOwner whileLoading {
        version = 1;
        upgradeToAndCall(implementation, "");
    }
}
