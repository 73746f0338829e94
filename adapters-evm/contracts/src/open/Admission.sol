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

// It changes only the cluster and the registry, and neither calls back.
// slither-disable-start reentrancy-no-eth,reentrancy-benign,reentrancy-events

/// Owns the cluster of an open network, and runs its migrations one at a time. Anybody may call `advance`, which takes
/// the one step that the rules prescribe. Its admin is the timelock of the network's governor.
contract Admission is Enrolment {
    /// Fewer operators cannot hold five replicas, whatever the cluster's settings say.
    uint256 private constant MIN_MEMBERS = 5;

    /// Nodes need some seconds to follow the end of a migration, and the next one may use its version again.
    uint256 private constant REST = 1 minutes;

    address public governor;
    Progress private progress;

    event MaintenanceNoticed(uint256 endsAt);

    error ClusterNotReady();
    error HeldUpByMaintenance(uint256 until);
    error InvalidClusterSettings();
    error MigrationRuns(uint256 deadline);
    error NewcomerLimit(uint256 until);
    error NothingToDo();
    error Resting(uint256 until);
    error TooFewCandidates(uint256 ready, uint256 needed);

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
        (uint256 members, uint8 strategy) = cluster.keyspaces(cluster.keyspaceVersion() % 2);
        if (strategy != 0 || _copying() != 0 || members != cluster.operatorBitmask()) revert ClusterNotReady();
        for (uint256 slot = 0; members >> slot != 0; slot++) {
            if (_has(members, slot) && registry.idOfClusterAddress(_at(slot)) == 0) revert ClusterNotReady();
        }
        (uint16 maxDataBytes, uint8 minOperators,) = cluster.settings();
        _checkSettings(maxDataBytes, minOperators);
        cluster.acceptOwnership();
    }

    /// Settles a migration that has ended, aborts one that is overdue, or starts the next.
    function advance() external whenNotPaused {
        if (progress.deadline == 0) return _start();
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

    function getState() external view returns (AdmissionRules memory, Progress memory, address[] memory) {
        return (rules, progress, queue);
    }

    /// Those that must go come first, and alone if they can, so that no candidate can hold them back.
    function _start() private {
        if (block.timestamp < progress.restsUntil) revert Resting(progress.restsUntil);
        uint256 members = _newestKeyspace();
        (uint256 dropped, uint256 leaver) = _leavers(members);
        uint256 staying = _count(members & ~dropped);
        uint256 minimum = _minimum();
        uint256 needed = Math.saturatingSub(minimum, staying);
        bool isOptional = needed == 0 && dropped == 0 && (leaver == 0 || staying == minimum);
        address[] memory newcomers = _pick(isOptional ? 1 : needed, isOptional);
        if (_waitsForMaintenance()) return;

        uint256 target = members & ~dropped;
        if (staying + newcomers.length > minimum) target &= ~leaver;
        uint48 epoch = uint48(Epochs.at(block.timestamp));
        progress = Progress(uint48(block.timestamp + rules.deadline), 0, 0, epoch, uint16(_newcomers() + newcomers.length));
        for (uint256 i = 0; i < newcomers.length; i++) {
            cluster.addNodeOperator(NodeOperator(newcomers[i], candidates[newcomers[i]].data));
            target |= uint256(1) << cluster.operatorSlotIndexes(newcomers[i]);
        }
        cluster.startMigration(Keyspace(target, 0));
    }

    /// The first candidates that are ready. The limit does not hold for those without which no migration could end.
    function _pick(uint256 count, bool isLimited) private view returns (address[] memory picked) {
        picked = new address[](count);
        uint256 found = 0;
        uint256 waiting = queue.length;
        for (uint256 i = 0; i < waiting && found < count; i++) {
            if (_isReady(queue[i])) picked[found++] = queue[i];
        }
        if (!isLimited && found < count) revert TooFewCandidates(found, count);
        if (found < count) revert NothingToDo();
        if (isLimited && _newcomers() >= rules.newcomersPerEpoch) revert NewcomerLimit(Epochs.end(Epochs.at(block.timestamp)));
    }

    /// The cluster starts no migration during maintenance, so an operator could otherwise hold all up for ever.
    function _waitsForMaintenance() private returns (bool) {
        if (cluster.maintenanceSlot() == address(0)) return false;
        if (progress.heldUpSince == 0) {
            progress.heldUpSince = uint48(block.timestamp);
            emit MaintenanceNoticed(block.timestamp + rules.deadline);
            return true;
        }
        uint256 until = uint256(progress.heldUpSince) + rules.deadline;
        if (block.timestamp < until) revert HeldUpByMaintenance(until);
        cluster.setMaintenance(false);
        return false;
    }

    /// Candidates that have not finished are out. So is the youngest such member, unless nobody has finished: one at a
    /// time, since the cause may lie elsewhere.
    function _abort(uint256 copying) private {
        address youngest = address(0);
        for (uint256 slot = 0; copying >> slot != 0; slot++) {
            if (!_has(copying, slot)) continue;
            address operator = _at(slot);
            if (_isCandidate(operator)) _setExit(operator, Exit.Stalled);
            else if (_joinedAt(operator) >= _joinedAt(youngest)) youngest = operator;
        }
        if (youngest != address(0) && copying != _newestKeyspace()) _setExit(youngest, Exit.Stalled);
        (uint64 id,,,) = cluster.migration();
        cluster.abortMigration(id);
    }

    /// Leaves only members in the cluster. A candidate whose migration failed for others keeps its place in the queue.
    function _settle() private {
        progress.deadline = 0;
        progress.restsUntil = uint48(block.timestamp + REST);
        uint256 members = _newestKeyspace();
        uint256 listed = cluster.operatorBitmask();
        for (uint256 slot = 0; listed >> slot != 0; slot++) {
            if (!_has(listed, slot)) continue;
            address operator = _at(slot);
            if (_has(members, slot)) {
                if (_isCandidate(operator)) _join(operator);
            } else {
                cluster.removeNodeOperator(operator);
                if (!_isCandidate(operator) || exits[operator] != Exit.None) _release(operator);
            }
        }
    }

    /// The members that no migration may wait for, and the first of the others that has to go. Those go one at a time.
    function _leavers(uint256 members) private view returns (uint256 dropped, uint256 leaver) {
        for (uint256 slot = 0; members >> slot != 0; slot++) {
            Exit exit = _has(members, slot) ? exits[_at(slot)] : Exit.None;
            if (exit >= Exit.Expelled) dropped |= uint256(1) << slot;
            else if (exit != Exit.None && leaver == 0) leaver = uint256(1) << slot;
        }
    }

    /// A minimum above either keyspace would keep the cluster from removing those outside it.
    function _checkSettings(uint256 maxDataBytes, uint256 minOperators) private view {
        uint256 members = _count(_newestKeyspace());
        if (_copying() != 0) {
            (uint256 inForce,) = cluster.keyspaces((cluster.keyspaceVersion() + 1) % 2);
            members = Math.min(members, _count(inForce));
        }
        if (maxDataBytes < MAX_DATA_BYTES || members < Math.max(MIN_MEMBERS, minOperators)) revert InvalidClusterSettings();
    }

    function _newcomers() private view returns (uint256) {
        return progress.epoch == Epochs.at(block.timestamp) ? progress.newcomers : 0;
    }

    function _minimum() private view returns (uint256) {
        (, uint8 minOperators,) = cluster.settings();
        return Math.max(MIN_MEMBERS, minOperators);
    }

    function _newestKeyspace() private view returns (uint256 mask) {
        (mask,) = cluster.keyspaces(cluster.keyspaceVersion() % 2);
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

    function _count(uint256 mask) private pure returns (uint256 count) {
        for (; mask != 0; mask &= mask - 1) {
            count++;
        }
    }
}
// slither-disable-end reentrancy-no-eth,reentrancy-benign,reentrancy-events
