// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Epochs} from "./Epochs.sol";
import {StakeWeight} from "./StakeWeight.sol";
import {StakingRewardDistributor} from "./StakingRewardDistributor.sol";

/// What only the StakeWeight of OP Mainnet has. It keeps weights as lines, each from a checkpoint to the next.
interface IMainnetStakeWeight {
    struct Point {
        int128 bias;
        int128 slope;
        uint256 time;
        uint256 blockNumber;
    }

    function checkpoint() external;
    function epoch() external view returns (uint256 lastIndex);
    function pointHistory(uint256 index) external view returns (Point memory);
    function permanentSupplyByEpoch(uint256 index) external view returns (uint256);
    function userPointEpoch(address account) external view returns (uint256 lastIndex);
    function userPointHistory(address account, uint256 index) external view returns (Point memory);
}

/// What only the distributor of OP Mainnet has.
interface IMainnetDistributor {
    function checkpointToken() external;
}

/// Reads the weeks that a staker was not paid for, from our distributor or from that of OP Mainnet.
///
/// It is never deployed: tools run its creation code with `eth_call`, and the constructor returns the answer. So one
/// request reads a year, on any provider and during a pause, after the checkpoints that a real claim would write.
contract StakingLens {
    struct Week {
        uint256 start;
        uint256 weight;
        uint256 totalWeight;
        uint256 rewards;
    }

    /// Returns a `Week[]`: at most `limit` of the unpaid weeks after the first `skipped`, up to the running one. The
    /// total weight is 0 where the staker's share is 0 anyway.
    constructor(StakingRewardDistributor distributor, address staker, uint256 skipped, uint256 limit) {
        bytes memory answer = abi.encode(_read(distributor, staker, skipped, limit));
        // solhint-disable-next-line no-inline-assembly
        assembly {
            return(add(answer, 32), mload(answer))
        }
    }

    function _read(StakingRewardDistributor distributor, address staker, uint256 skipped, uint256 limit)
        private
        returns (Week[] memory page)
    {
        address stake = StakingRewardDistributor(distributor.config()).getStakeWeight();
        bool isMainnet = _tryCheckpoint(IMainnetStakeWeight(stake));
        uint256 lockedAt =
            isMainnet ? _firstLockedAt(IMainnetStakeWeight(stake), staker) : StakeWeight(stake).firstLockedAt(staker);
        if (lockedAt == 0 || distributor.isKilled()) return page;
        // Tokens that were sent without `injectReward` are spread over the weeks there.
        if (isMainnet) IMainnetDistributor(address(distributor)).checkpointToken();

        uint256 cursor = Math.max(distributor.startWeekCursor(), distributor.weekCursorOf(staker));
        uint256 first = Math.max(Epochs.at(lockedAt - 1) + 1, Epochs.at(cursor)) + skipped;
        page = new Week[](Math.min(limit, Math.saturatingSub(Epochs.at(block.timestamp) + 1, first)));
        for (uint256 i = 0; i < page.length; i++) {
            Week memory week = page[i];
            week.start = Epochs.start(first + i);
            week.weight = StakeWeight(stake).balanceOfAtTime(staker, week.start);
            week.rewards = distributor.tokensPerWeek(week.start);
            if (week.weight == 0 || week.rewards == 0) continue;
            week.totalWeight =
                isMainnet ? _totalAt(IMainnetStakeWeight(stake), week.start) : distributor.totalSupplyAt(week.start);
        }
    }

    /// Returns false for our StakeWeight, which needs no checkpoints.
    function _tryCheckpoint(IMainnetStakeWeight stake) private returns (bool) {
        try stake.epoch() {
            stake.checkpoint();
            return true;
        } catch {
            return false;
        }
    }

    function _firstLockedAt(IMainnetStakeWeight stake, address staker) private view returns (uint256) {
        return stake.userPointEpoch(staker) == 0 ? 0 : stake.userPointHistory(staker, 1).time;
    }

    /// The distributor's own `totalSupplyAt` is a cache there, which claims do not use.
    function _totalAt(IMainnetStakeWeight stake, uint256 time) private view returns (uint256) {
        uint256 index = 0;
        uint256 later = stake.epoch() + 1;
        while (later - index > 1) {
            uint256 middle = (index + later) / 2;
            (index, later) = stake.pointHistory(middle).time > time ? (index, middle) : (middle, later);
        }
        IMainnetStakeWeight.Point memory point = stake.pointHistory(index);
        uint256 decay = uint128(point.slope) * Math.saturatingSub(time, point.time);
        return Math.saturatingSub(uint128(point.bias), decay) + stake.permanentSupplyByEpoch(index);
    }
}
