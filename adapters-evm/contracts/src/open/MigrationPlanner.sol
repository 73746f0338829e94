// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Cluster} from "../Cluster.sol";
import {Epochs} from "../incentive/Epochs.sol";
import {Assessor} from "./Assessor.sol";
import {Exit, IEnrolment} from "./IEnrolment.sol";
import {IPlannerErrors} from "./IPlannerErrors.sol";
import {Slots} from "./Slots.sol";

/// An open network while no migration runs. `members` and `unproven` are masks of slots.
struct Network {
    IEnrolment enrolment;
    Assessor assessor;
    Cluster cluster;
    uint256 members;
    uint256 unproven;
    /// Whether the epoch of the last removal still lacks its final report.
    bool awaitsReport;
    /// How many candidates were added in this epoch.
    uint256 newcomers;
    uint256 newcomersPerEpoch;
}

/// Decides who joins and leaves in the next migration, and who is to blame for a failed one. It has no state and no
/// rights: `Admission` carries its decisions out.
contract MigrationPlanner is IPlannerErrors {
    using Slots for Cluster;
    using Slots for uint256;

    /// So many members are a minority of every shard's replicas.
    uint256 private constant MINORITY = 2;

    /// More candidates would not fit into one transaction.
    uint256 private constant MAX_JOINING = 5;

    /// The slots of the members that have to go, by their recorded reasons.
    struct Exits {
        uint256 stake;
        uint256 suspended;
        uint256 lowScore;
        uint256 left;
        uint256 expelled;
        uint256 stalled;
        /// Those whose reason could have ended, and has not in time.
        uint256 pastGrace;
    }

    /// Returns the members that stay and the candidates that join, or reverts with the reason to wait.
    /// Those that must go come first, and alone if they can, so that no candidate can hold them back.
    function plan(Network memory n, address[] memory queue) external view returns (uint256 staying, address[] memory joining) {
        Exits memory recorded = _exits(n);
        staying = n.members & ~_dropped(recorded);
        uint256 leaver = _leaver(n, recorded);
        uint256 minimum = _minimum(n.cluster);
        uint256 needed = Math.saturatingSub(minimum, staying.count());
        if (needed > MAX_JOINING) revert TooManyUnproven();
        bool isOptional = needed == 0 && staying == n.members && (leaver == 0 || staying.count() == minimum);
        joining = _pick(n, queue, isOptional ? 1 : needed, isOptional);
        if (staying.count() + joining.length > minimum) staying &= ~leaver;
        if (joining.length != 0 && (staying & n.unproven).count() + joining.length > _maxUnproven(n)) revert TooManyUnproven();
        if (staying == n.members) _checkStakes(n, recorded);
    }

    /// Returns the member that stalled an aborted migration, or the zero address. One is blamed only if few are late,
    /// and more of the proven members have finished: a stranger's word shows nothing.
    function blame(Network memory n, uint256 late, uint256 finished) external view returns (address) {
        Exits memory recorded = _exits(n);
        late &= n.members & ~recorded.expelled;
        uint256 suspects = late | recorded.stalled;
        uint256 proven = n.members & ~n.unproven;
        bool isClear = suspects.count() <= MINORITY && (finished & proven).count() > (suspects & proven).count();
        return isClear ? _youngest(n, late) : address(0);
    }

    /// Only one is blamed at a time, since one may have held the other up.
    function _youngest(Network memory n, uint256 slots) private view returns (address youngest) {
        uint256 latest = 0;
        for (; slots != 0; slots &= slots - 1) {
            address member = n.cluster.firstOf(slots);
            uint256 joinedAt = n.enrolment.joinedAt(n.enrolment.registry().idOfClusterAddress(member));
            if (joinedAt >= latest) (youngest, latest) = (member, joinedAt);
        }
    }

    /// The first candidates that have passed. The limit does not hold for those without which no migration could end.
    function _pick(Network memory n, address[] memory queue, uint256 count, bool isLimited)
        private
        view
        returns (address[] memory picked)
    {
        picked = new address[](count);
        uint256 found = 0;
        for (uint256 i = 0; i < queue.length && found < count; i++) {
            if (!n.assessor.hasPassed(n.enrolment, queue[i])) continue;
            _checkReviewed(n, queue[i]);
            picked[found++] = queue[i];
        }
        if (!isLimited && found < count) revert TooFewCandidates(found, count);
        if (found < count) revert NothingToDo();
        if (isLimited && n.newcomers >= n.newcomersPerEpoch) revert NewcomerLimit(Epochs.end(Epochs.at(block.timestamp)));
    }

    /// One of the members that go one at a time, or 0. Where many fail at once, the cause lies elsewhere, and the
    /// others could not take their data.
    function _leaver(Network memory n, Exits memory recorded) private view returns (uint256 leaver) {
        uint256 due = n.awaitsReport ? 0 : recorded.pastGrace;
        uint256 failing = recorded.suspended | recorded.lowScore;
        if (2 * failing.count() >= n.members.count()) due &= ~failing;
        due |= recorded.left;
        if (due == 0) return 0;
        leaver = (due & n.unproven == 0 ? due : due & n.unproven).lowest();
        _checkReviewed(n, n.cluster.firstOf(leaver));
    }

    /// The network does not grow while a member lacks stake, because that stake may have moved on to the candidate.
    /// A recorded suspension hides a lack of stake, so the weight of a suspended member is read.
    function _checkStakes(Network memory n, Exits memory recorded) private view {
        for (uint256 rest = recorded.stake | recorded.suspended; rest != 0; rest &= rest - 1) {
            address member = n.cluster.firstOf(rest);
            if (n.assessor.lacksStake(n.enrolment, member)) revert MemberLacksStake(member);
        }
    }

    /// The facts are expensive to read, so a migration reads only those of the operators that it moves.
    function _checkReviewed(Network memory n, address operator) private view {
        Exit recorded = n.enrolment.exits(operator);
        if (recorded < Exit.Left && recorded != n.assessor.dueExit(n.enrolment, operator)) revert ReviewDue(operator);
    }

    function _exits(Network memory n) private view returns (Exits memory recorded) {
        for (uint256 rest = n.members; rest != 0; rest &= rest - 1) {
            address member = n.cluster.firstOf(rest);
            Exit exit = n.enrolment.exits(member);
            if (exit == Exit.None) continue;
            uint256 slot = rest.lowest();
            if (exit == Exit.Stake) recorded.stake |= slot;
            else if (exit == Exit.Suspension) recorded.suspended |= slot;
            else if (exit == Exit.LowScore) recorded.lowScore |= slot;
            else if (exit == Exit.Left) recorded.left |= slot;
            else if (exit == Exit.Expelled) recorded.expelled |= slot;
            else if (exit == Exit.Stalled) recorded.stalled |= slot;
            if (exit < Exit.Left && block.timestamp >= n.enrolment.graceEnd(member)) recorded.pastGrace |= slot;
        }
    }

    function _minimum(Cluster cluster) private view returns (uint256) {
        (, uint8 minOperators,) = cluster.settings();
        return Math.max(Slots.MIN_MEMBERS, minOperators);
    }

    /// The members that no migration may wait for. Only a vote drops more than a minority.
    function _dropped(Exits memory recorded) private pure returns (uint256) {
        return recorded.expelled | (recorded.stalled.count() <= MINORITY ? recorded.stalled : 0);
    }

    /// A newcomer takes two epochs to prove itself.
    function _maxUnproven(Network memory n) private pure returns (uint256) {
        return MINORITY * Math.max(1, n.newcomersPerEpoch);
    }
}
