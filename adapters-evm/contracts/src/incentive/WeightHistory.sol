// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";
import {Epochs} from "./Epochs.sol";

/// Locked tokens: until `end`, the start of a week, or else permanently with the weight of `permanentWeeks`.
struct Lock {
    uint128 amount;
    uint48 end;
    uint8 permanentWeeks;
}

/// The weight of each account and of all together, at any time.
///
/// A decaying lock is a line that falls to zero at its end, so their sum is a line that bends only at the starts of
/// weeks. Each change records the sum and its slope. A reader goes on from the last record before its time, week by
/// week, for 209 weeks at most. Slopes are integers, so the sum is exact.
library WeightHistory {
    using Checkpoints for Checkpoints.Trace208;

    /// The time left at which a token weighs 1.
    uint256 internal constant FULL_WEIGHT_SECONDS = 209 weeks - 1;

    struct Total {
        uint256 decaying;
        uint256 slope;
        uint256 permanent;
        uint256 time;
    }

    struct History {
        /// Each lock is packed into the value of a checkpoint.
        mapping(address account => Checkpoints.Trace208) locks;
        /// From which time on which element of `totals` counts.
        Checkpoints.Trace208 totalIndexes;
        mapping(uint256 index => Total) totals;
        /// The slopes of the locks that end then.
        mapping(uint256 week => uint256) endingSlopes;
    }

    function record(History storage self, address account, Lock memory next) internal {
        Lock memory previous = lockAt(self, account, block.timestamp);
        Total memory total = _totalAt(self, block.timestamp);
        if (previous.permanentWeeks != 0) {
            total.permanent -= weightOf(previous, block.timestamp);
        } else if (previous.end > block.timestamp) {
            total.decaying -= weightOf(previous, block.timestamp);
            total.slope -= _slope(previous);
            self.endingSlopes[previous.end] -= _slope(previous);
        }
        if (next.permanentWeeks != 0) {
            total.permanent += weightOf(next, block.timestamp);
        } else if (next.end > block.timestamp) {
            total.decaying += weightOf(next, block.timestamp);
            total.slope += _slope(next);
            self.endingSlopes[next.end] += _slope(next);
        }
        uint208 index = self.totalIndexes.latest() + 1;
        self.totals[index] = total;
        self.totalIndexes.push(uint48(block.timestamp), index);
        self.locks[account].push(
            uint48(block.timestamp), (uint208(next.amount) << 56) | (uint208(next.end) << 8) | next.permanentWeeks
        );
    }

    function lockAt(History storage self, address account, uint256 time) internal view returns (Lock memory) {
        uint208 packed = self.locks[account].upperLookupRecent(SafeCast.toUint48(time));
        return Lock(uint128(packed >> 56), uint48(packed >> 8), uint8(packed));
    }

    /// When the account locked for the first time; 0 if it never did.
    function firstLockedAt(History storage self, address account) internal view returns (uint256) {
        return self.locks[account].length() == 0 ? 0 : self.locks[account].at(0)._key;
    }

    function totalWeightAt(History storage self, uint256 time) internal view returns (uint256) {
        Total memory total = _totalAt(self, time);
        return total.decaying + total.permanent;
    }

    function weightOf(Lock memory lock, uint256 time) internal pure returns (uint256) {
        if (lock.permanentWeeks != 0) return uint256(lock.amount) * lock.permanentWeeks * 1 weeks / FULL_WEIGHT_SECONDS;
        return lock.end > time ? _slope(lock) * (lock.end - time) : 0;
    }

    function _slope(Lock memory lock) private pure returns (uint256) {
        return lock.amount / FULL_WEIGHT_SECONDS;
    }

    function _totalAt(History storage self, uint256 time) private view returns (Total memory total) {
        total = self.totals[self.totalIndexes.upperLookupRecent(SafeCast.toUint48(time))];
        uint256 week = Epochs.floorToWeek(total.time) + 1 weeks;
        for (; week <= time && total.slope != 0; week += 1 weeks) {
            total.decaying -= total.slope * (week - total.time);
            total.slope -= self.endingSlopes[week];
            total.time = week;
        }
        total.decaying -= total.slope * (time - total.time);
        total.time = time;
    }
}
