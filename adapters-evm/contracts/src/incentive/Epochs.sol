// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

/// The calendar of rewards: weeks from Thursday 00:00 UTC, counted from Unix time 0.
library Epochs {
    function at(uint256 time) internal pure returns (uint256) {
        return time / 1 weeks;
    }

    function start(uint256 epoch) internal pure returns (uint256) {
        return epoch * 1 weeks;
    }

    /// The first second of the next epoch.
    function end(uint256 epoch) internal pure returns (uint256) {
        return start(epoch + 1);
    }

    /// From then on the oracle cannot replace its report, and the rewards of a timely one can be claimed.
    function finalAt(uint256 epoch) internal pure returns (uint256) {
        return end(epoch) + 1 days;
    }

    function floorToWeek(uint256 time) internal pure returns (uint256) {
        return start(at(time));
    }
}
