// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.26;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Cluster, Keyspace, NodeOperator, Settings} from "../Cluster.sol";
import {Epochs} from "../incentive/Epochs.sol";
import {PerformanceManager} from "../incentive/PerformanceManager.sol";
import {Delegation} from "./Delegation.sol";
import {AdmissionRules, Enrolment, Exit} from "./Enrolment.sol";

/// Where the migrations stand. Times are seconds of blocks.
struct Progress {
    /// Of the migration that was started and is not settled yet; else 0.
    uint48 deadline;
    /// No migration starts before this.
    uint48 restsUntil;
    /// Since when maintenance has held up the next migration; else 0.
    uint48 heldUpSince;
    /// How many candidates were added in which epoch.
    uint48 epoch;
    uint16 newcomers;
}

/// The slots of the members that have to go, by their recorded reasons.
struct Exits {
    uint256 left;
    uint256 expelled;
    uint256 stalled;
    /// Those whose reason could have ended, and has not in time.
    uint256 pastGrace;
    /// Those that are suspended or have a low score.
    uint256 failing;
}

// It changes only the cluster and the registry, and neither calls back.
// slither-disable-start reentrancy-no-eth,reentrancy-benign,reentrancy-events

/// Owns the cluster of an open network, and runs its migrations one at a time. Anybody may call `advance`, which takes
/// the one step that the rules prescribe. Its admin is the timelock of the network's governor.
contract Admission is Enrolment {
    /// Fewer operators cannot hold five replicas, whatever the cluster's settings say.
    uint256 private constant MIN_MEMBERS = 5;

    /// So many members are a minority of every shard's replicas.
    uint256 private constant MINORITY = 2;

    /// More candidates would not fit into one transaction.
    uint256 private constant MAX_JOINING = 5;

    /// Nodes need some seconds to follow the end of a migration, and the next one may use its version again.
    uint256 private constant REST = 1 minutes;

    address public governor;
    Progress private progress;

    /// It keeps the proposals of the time before `governor`.
    address public formerGovernor;

    /// When a member last had to go for its stake, its score or a suspension.
    uint48 private lastRemovalEpoch;

    /// The slots of the members that may not have shown yet that they hold their data.
    uint256 private unproven;

    event GovernorSet(address governor);
    event MaintenanceNoticed(uint256 endsAt);

    error ClusterNotReady();
    error HeldUpByMaintenance(uint256 until);
    error InvalidClusterSettings();
    error MigrationRuns(uint256 deadline);
    error NewcomerLimit(uint256 until);
    error NothingToDo();
    error Resting(uint256 until);
    error TooFewCandidates(uint256 ready, uint256 needed);
    error TooManyUnproven();

    struct Peers {
        address timelock;
        address guardian;
        address governor;
        address cluster;
        address manager;
        address delegation;
    }

    // slither-disable-next-line missing-zero-check
    function initialize(Peers calldata peers, AdmissionRules calldata firstRules) external initializer {
        _initializeRoles(peers.timelock);
        _grantRole(PAUSER_ROLE, _nonZero(peers.guardian));
        __EIP712_init("WCN Admission", "1");
        governor = _nonZero(peers.governor);
        cluster = Cluster(_nonZero(peers.cluster));
        manager = PerformanceManager(_nonZero(peers.manager));
        registry = manager.registry();
        delegation = Delegation(_nonZero(peers.delegation));
        _setRules(firstRules);
    }

    /// Accepts the cluster from its owner, if it is at rest, spreads its shards evenly, and lists only operators that
    /// have shards and are registered.
    function takeOver() external {
        (uint256 members, uint8 strategy) = _keyspace(0);
        if (strategy != 0 || _copying() != 0 || members != _listed()) revert ClusterNotReady();
        for (uint256 slot = 0; members >> slot != 0; slot++) {
            if (_has(members, slot) && _idOf(_at(slot)) == 0) revert ClusterNotReady();
        }
        (uint16 maxDataBytes, uint8 minOperators) = _limits();
        _checkSettings(maxDataBytes, minOperators);
        cluster.acceptOwnership();
    }

    /// Settles a migration that has ended, aborts one that is overdue, or starts the next.
    function advance() external whenNotPaused {
        bool awaitsReport;
        (unproven, awaitsReport) = getHolders();
        if (progress.deadline == 0) return _start(awaitsReport);
        uint256 copying = _copying();
        if (copying != 0) {
            if (block.timestamp < progress.deadline) revert MigrationRuns(progress.deadline);
            _abort(copying);
        }
        _settle();
    }

    function updateClusterSettings(Settings calldata settings) external onlyRole(DEFAULT_ADMIN_ROLE) {
        _checkSettings(settings.maxOperatorDataBytes, settings.minOperators);
        cluster.updateSettings(settings);
    }

    function upgradeCluster(address code) external onlyRole(DEFAULT_ADMIN_ROLE) {
        cluster.upgradeToAndCall(code, "");
    }

    /// Offers the cluster to another owner. Once that accepts, this contract has no say in it.
    function transferCluster(address owner) external onlyRole(DEFAULT_ADMIN_ROLE) {
        cluster.transferOwnership(owner);
    }

    /// Names the governor to the tools. Its rights come from the roles of its timelock.
    // slither-disable-next-line missing-zero-check
    function setGovernor(address next) external onlyRole(DEFAULT_ADMIN_ROLE) {
        formerGovernor = governor;
        governor = _nonZero(next);
        emit GovernorSet(next);
    }

    /// The slots of the unproven members, and whether the last removal's epoch still lacks its report.
    function getHolders() public view returns (uint256 slots, bool awaitsReport) {
        uint64 epoch = _lastReviewedEpoch();
        slots = unproven;
        for (uint256 slot = 0; slots >> slot != 0; slot++) {
            if (_has(slots, slot) && _hasProven(_at(slot), epoch)) slots ^= 1 << slot;
        }
        awaitsReport = epoch < lastRemovalEpoch;
    }

    function getState() external view returns (AdmissionRules memory, Progress memory, address[] memory) {
        return (rules, progress, queue);
    }

    /// Those that must go come first, and alone if they can, so that no candidate can hold them back.
    function _start(bool awaitsReport) private {
        if (block.timestamp < progress.restsUntil) revert Resting(progress.restsUntil);
        uint256 members = _newestKeyspace();
        (uint256 dropped, uint256 leaver) = _leavers(members, awaitsReport);
        uint256 staying = _count(members & ~dropped);
        uint256 minimum = _minimum();
        uint256 needed = Math.saturatingSub(minimum, staying);
        bool isOptional = needed == 0 && dropped == 0 && (leaver == 0 || staying == minimum);
        if (needed > MAX_JOINING) revert TooManyUnproven();
        address[] memory newcomers = _pick(isOptional ? 1 : needed, isOptional);
        uint256 target = members & ~dropped;
        if (staying + newcomers.length > minimum) target &= ~leaver;
        if (newcomers.length != 0 && _count(target & unproven) + newcomers.length > _maxUnproven()) revert TooManyUnproven();
        if (!_waitsForMaintenance()) _migrate(target, newcomers);
    }

    function _migrate(uint256 target, address[] memory newcomers) private {
        uint48 epoch = uint48(Epochs.at(block.timestamp));
        progress = Progress(uint48(block.timestamp + rules.deadline), 0, 0, epoch, uint16(_newcomers() + newcomers.length));
        for (uint256 i = 0; i < newcomers.length; i++) {
            cluster.addNodeOperator(NodeOperator(newcomers[i], candidates[newcomers[i]].data));
            target |= uint256(1) << cluster.operatorSlotIndexes(newcomers[i]);
        }
        cluster.startMigration(Keyspace(target, 0));
    }

    /// The first candidates that have passed. The limit does not hold for those without which no migration could end.
    function _pick(uint256 count, bool isLimited) private view returns (address[] memory picked) {
        picked = new address[](count);
        uint256 found = 0;
        uint256 waiting = queue.length;
        for (uint256 i = 0; i < waiting && found < count; i++) {
            address candidate = queue[i];
            if (!_hasPassed(candidate)) continue;
            _checkReviewed(candidate);
            picked[found++] = candidate;
        }
        if (!isLimited && found < count) revert TooFewCandidates(found, count);
        if (found < count) revert NothingToDo();
        if (isLimited && _newcomers() >= rules.newcomersPerEpoch) revert NewcomerLimit(Epochs.end(Epochs.at(block.timestamp)));
    }

    /// The cluster starts no migration during maintenance, so an operator could otherwise hold all up for ever.
    /// A notice that nobody has acted on lapses, so that it cannot cut a later maintenance short.
    function _waitsForMaintenance() private returns (bool) {
        address holder = _permitHolder();
        if (holder == address(0)) return false;
        if (_isListed(holder) && exits[holder] < Exit.Expelled) {
            uint256 limit = rules.deadline;
            uint256 until = progress.heldUpSince + limit;
            if (block.timestamp < until) revert HeldUpByMaintenance(until);
            if (block.timestamp > until + limit) {
                progress.heldUpSince = uint48(block.timestamp);
                emit MaintenanceNoticed(block.timestamp + limit);
                return true;
            }
        }
        _endMaintenance();
        return false;
    }

    function _endMaintenance() private {
        cluster.setMaintenance(false);
    }

    /// Candidates that have not finished are out. A member is blamed only if few are late, and more of the proven
    /// members have finished: a stranger's word shows nothing.
    function _abort(uint256 copying) private {
        uint256 finished = _newestKeyspace() & ~copying;
        (uint64 id,,,) = cluster.migration();
        cluster.abortMigration(id);
        uint256 members = _newestKeyspace();
        for (uint256 late = copying & ~members; late != 0; late &= late - 1) {
            _setExit(_at(_first(late)), Exit.Stalled);
        }
        Exits memory recorded = _exits(members);
        copying &= members & ~recorded.expelled;
        uint256 suspects = copying | recorded.stalled;
        if (_count(suspects) <= MINORITY && _count(finished & members & ~unproven) > _count(suspects & ~unproven)) {
            _stallYoungest(copying);
        }
    }

    /// One at a time, since one may have held the other up.
    function _stallYoungest(uint256 late) private {
        address youngest = address(0);
        for (; late != 0; late &= late - 1) {
            address operator = _at(_first(late));
            if (_joinedAt(operator) >= _joinedAt(youngest)) youngest = operator;
        }
        if (youngest != address(0)) _setExit(youngest, Exit.Stalled);
    }

    /// Leaves only members in the cluster. Each call removes one operator, since that costs gas for all its data.
    function _settle() private {
        uint256 members = _newestKeyspace();
        uint256 others = _listed() & ~members;
        if (others != 0) _remove(_first(others));
        if (_count(others) > 1) return;
        progress.deadline = 0;
        progress.restsUntil = uint48(block.timestamp + REST);
        for (uint256 slot = 0; members >> slot != 0; slot++) {
            if (_has(members, slot) && _isCandidate(_at(slot))) {
                unproven |= 1 << slot;
                _join(_at(slot));
            }
        }
    }

    /// A candidate whose migration failed for others keeps its place in the queue.
    function _remove(uint256 slot) private {
        address operator = _at(slot);
        unproven &= ~(1 << slot);
        if (_permitHolder() == operator) _endMaintenance();
        cluster.removeNodeOperator(operator);
        bool isMember = !_isCandidate(operator);
        Exit exit = exits[operator];
        if (isMember && exit < Exit.Left) lastRemovalEpoch = uint48(Epochs.at(block.timestamp));
        if (isMember || exit != Exit.None) _release(operator);
    }

    /// The members that no migration may wait for, and one of the others that have to go. Where many fail at once, the
    /// cause lies elsewhere, and the others could not take their data.
    function _leavers(uint256 members, bool awaitsReport) private view returns (uint256 dropped, uint256 leaver) {
        Exits memory recorded = _exits(members);
        dropped = recorded.expelled | (_count(recorded.stalled) <= MINORITY ? recorded.stalled : 0);
        uint256 due = awaitsReport ? 0 : recorded.pastGrace;
        if (2 * _count(recorded.failing) >= _count(members)) due &= ~recorded.failing;
        due |= recorded.left;
        if (due != 0) {
            uint256 slot = _first(due & unproven == 0 ? due : due & unproven);
            _checkReviewed(_at(slot));
            leaver = 1 << slot;
        }
    }

    function _exits(uint256 members) private view returns (Exits memory recorded) {
        for (uint256 slot = 0; members >> slot != 0; slot++) {
            if (!_has(members, slot)) continue;
            address member = _at(slot);
            Exit exit = exits[member];
            uint256 bit = 1 << slot;
            if (exit == Exit.Stalled) recorded.stalled |= bit;
            else if (exit == Exit.Expelled) recorded.expelled |= bit;
            else if (exit == Exit.Left) recorded.left |= bit;
            else if (exit != Exit.None && block.timestamp >= exitSince[member] + rules.probation) recorded.pastGrace |= bit;
            if (exit == Exit.Suspension || exit == Exit.LowScore) recorded.failing |= bit;
        }
    }

    /// A minimum above either keyspace would keep the cluster from removing those outside it.
    function _checkSettings(uint256 maxDataBytes, uint256 minOperators) private view {
        uint256 members = _count(_newestKeyspace());
        if (_copying() != 0) {
            (uint256 inForce,) = _keyspace(1);
            members = Math.min(members, _count(inForce));
        }
        if (maxDataBytes < MAX_DATA_BYTES || members < Math.max(MIN_MEMBERS, minOperators)) revert InvalidClusterSettings();
    }

    /// A newcomer takes two epochs to prove itself.
    function _maxUnproven() private view returns (uint256) {
        return MINORITY * Math.max(1, rules.newcomersPerEpoch);
    }

    function _newcomers() private view returns (uint256) {
        return progress.epoch == Epochs.at(block.timestamp) ? progress.newcomers : 0;
    }

    function _minimum() private view returns (uint256) {
        (, uint8 minOperators) = _limits();
        return Math.max(MIN_MEMBERS, minOperators);
    }

    function _newestKeyspace() private view returns (uint256 mask) {
        (mask,) = _keyspace(0);
    }

    /// The newest has the age 0, and the one before it 1.
    function _keyspace(uint64 age) private view returns (uint256 mask, uint8 strategy) {
        return cluster.keyspaces((cluster.keyspaceVersion() + age) % 2);
    }

    function _limits() private view returns (uint16 maxDataBytes, uint8 minOperators) {
        (maxDataBytes, minOperators,) = cluster.settings();
    }

    function _listed() private view returns (uint256) {
        return cluster.operatorBitmask();
    }

    function _permitHolder() private view returns (address) {
        return cluster.maintenanceSlot();
    }

    function _copying() private view returns (uint256 mask) {
        (,,, mask) = cluster.migration();
    }

    function _at(uint256 slot) private view returns (address) {
        return cluster.getOperatorAt(uint8(slot));
    }

    function _has(uint256 mask, uint256 slot) private pure returns (bool) {
        return (mask >> slot) & 1 == 1;
    }

    /// The lowest slot of a mask that is not empty.
    function _first(uint256 mask) private pure returns (uint256 slot) {
        while (!_has(mask, slot)) slot++;
    }

    function _count(uint256 mask) private pure returns (uint256 count) {
        for (; mask != 0; mask &= mask - 1) {
            count++;
        }
    }
}
// slither-disable-end reentrancy-no-eth,reentrancy-benign,reentrancy-events
