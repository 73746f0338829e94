// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.26;

import {EIP712Upgradeable} from "@openzeppelin/contracts-upgradeable/utils/cryptography/EIP712Upgradeable.sol";
import {SignatureChecker} from "@openzeppelin/contracts/utils/cryptography/SignatureChecker.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Cluster} from "../Cluster.sol";
import {Epochs} from "../incentive/Epochs.sol";
import {Governed} from "../incentive/Governed.sol";
import {OperatorRegistry} from "../incentive/OperatorRegistry.sol";
import {PerformanceManager} from "../incentive/PerformanceManager.sol";
import {Delegation} from "./Delegation.sol";

/// Times are seconds.
struct AdmissionRules {
    uint32 probation;
    /// How long a migration may take, and how long maintenance may hold one up.
    uint32 deadline;
    uint16 newcomersPerEpoch;
    /// In basis points. A member that stays below it in two epochs in a row has to go.
    uint16 minScore;
}

struct Application {
    address operator;
    /// As the cluster will hold it.
    bytes data;
    bytes32 networkKey;
    bytes keySignature;
    bytes operatorSignature;
    uint256 validUntil;
}

/// Why an operator has to go. Those before `Left` follow from facts, and end with them. No migration waits for those
/// after it.
enum Exit {
    None,
    Stake,
    Suspension,
    LowScore,
    Probation,
    Left,
    Expelled,
    Stalled
}

/// The facts that decide about a candidate or a member.
struct Standing {
    /// In the registry; 0 for a stranger.
    uint64 id;
    address owner;
    uint256 weight;
    bool isSuspended;
    /// The better of its last two final scores; 100 % if it has no two.
    uint256 recentScore;
    Exit exit;
    uint48 joinedAt;
    /// 0 for a member.
    uint48 appliedAt;
    /// Those that have vouched for a candidate, and still are oracles.
    address[] oracles;
    bytes data;
}

// It changes only the cluster and the registry, and neither calls back.
// slither-disable-start reentrancy-no-eth,reentrancy-benign,reentrancy-events

/// Who wants to join an open network, and who has to go. `Admission` moves them in and out.
abstract contract Enrolment is Governed, EIP712Upgradeable {
    /// Keeps the gas low of a migration that adds several candidates.
    uint256 internal constant MAX_DATA_BYTES = 1024;

    uint256 private constant BPS = 10_000;
    uint256 private constant MAX_PERIOD = 30 days;
    uint256 private constant MAX_NEWCOMERS = 16;

    /// How long after its probation a candidate may still pass it.
    uint256 private constant GRACE = 1 weeks;

    bytes32 private constant ORACLE_ROLE = keccak256("ORACLE_ROLE");
    bytes32 private constant APPLY_TYPE =
        keccak256("Apply(address owner,bytes32 networkKey,bytes data,uint256 validUntil)");

    struct Candidate {
        uint48 appliedAt;
        address[] oracles;
        bytes data;
    }

    Cluster public cluster;
    PerformanceManager public manager;
    OperatorRegistry public registry;
    Delegation public delegation;
    AdmissionRules internal rules;

    /// The candidates, in the order in which they applied.
    address[] internal queue;
    mapping(address operator => Candidate) internal candidates;
    mapping(address operator => Exit) internal exits;

    /// When each operator got its shards: 0 for those of the time before, and never for a candidate.
    mapping(uint64 id => uint48) public joinedAt;

    /// Since when a reason to go is recorded. A member has as long as a probation to end it.
    mapping(address operator => uint256) public exitSince;

    /// Leaves room for later fields of this contract in front of those of `Admission`.
    uint256[7] private enrolmentGap;

    event Applied(address indexed operator, uint64 indexed id, address indexed owner);
    event Vouched(address indexed operator, address indexed oracle);
    event ExitUpdated(address indexed operator, Exit exit);
    event Joined(address indexed operator);
    event Released(address indexed operator, Exit exit);
    event RulesUpdated(AdmissionRules rules);

    error InProbation(uint256 until);
    error InvalidAdmissionRules();
    error InvalidApplication(uint256 dataBytes);
    error InvalidConsent(address operator);
    error NotCandidate(address operator);
    error NotEnrolled(address operator);
    error NotOwner(address caller, uint256 id);
    error ReviewDue(address operator);
    error TooLittleWeight(uint256 weight, uint256 needed);
    error UnchangedState();

    /// The sender is the account that stakes and is paid. The operator's account and the network key have signed.
    function applyFor(Application calldata a) external whenNotPaused {
        if (a.data.length == 0 || a.data.length > MAX_DATA_BYTES) revert InvalidApplication(a.data.length);
        uint256 weight = delegation.weightAt(msg.sender, block.timestamp);
        if (weight < _minWeight()) revert TooLittleWeight(weight, _minWeight());
        bytes32 consent = keccak256(abi.encode(APPLY_TYPE, msg.sender, a.networkKey, keccak256(a.data), a.validUntil));
        if (!SignatureChecker.isValidSignatureNow(a.operator, _hashTypedDataV4(consent), a.operatorSignature)) {
            revert InvalidConsent(a.operator);
        }

        // The registry refuses a known operator, and a second one of the same owner.
        uint64 id = registry.register(a.operator, msg.sender, a.networkKey, a.keySignature, a.validUntil);
        if (_isListed(a.operator) || _isCandidate(a.operator)) revert InvalidAddress(a.operator);
        queue.push(a.operator);
        candidates[a.operator] = Candidate(uint48(block.timestamp), new address[](0), a.data);
        joinedAt[id] = type(uint48).max;
        emit Applied(a.operator, id, msg.sender);
    }

    /// An oracle has found the candidate's nodes reachable. The ID keeps that from counting for a later application.
    function vouch(address operator, uint64 id) external whenNotPaused {
        if (!manager.hasRole(ORACLE_ROLE, msg.sender)) revert AccessControlUnauthorizedAccount(msg.sender, ORACLE_ROLE);
        Candidate storage candidate = candidates[operator];
        if (!_isCandidate(operator) || _idOf(operator) != id) revert NotCandidate(operator);
        uint256 until = uint256(candidate.appliedAt) + rules.probation;
        if (block.timestamp < until) revert InProbation(until);
        for (uint256 i = 0; i < candidate.oracles.length; i++) {
            if (candidate.oracles[i] == msg.sender) revert UnchangedState();
        }
        candidate.oracles.push(msg.sender);
        emit Vouched(operator, msg.sender);
    }

    /// The operator's owner gives up an application, or asks to be relieved of its shards. That is final.
    function leave(address operator) external whenNotPaused {
        Standing memory standing = _enrolled(operator);
        if (msg.sender != standing.owner) revert NotOwner(msg.sender, standing.id);
        if (standing.exit >= Exit.Left) revert UnchangedState();
        _setExit(operator, Exit.Left);
    }

    /// Anybody may record that there is a reason for an operator to go, or no longer.
    function review(address operator) external whenNotPaused {
        Standing memory standing = _enrolled(operator);
        Exit due = _dueExit(standing);
        if (standing.exit >= Exit.Left || standing.exit == due) revert UnchangedState();
        _setExit(operator, due);
    }

    /// With `false`, lets an operator stay whatever was recorded. It never refuses, so that no operator can make a
    /// proposal fail that names others too.
    function setExpelled(address operator, bool isExpelled) external onlyRole(DEFAULT_ADMIN_ROLE) {
        if (!_isEnrolled(operator)) return;
        if (isExpelled || exits[operator] != Exit.None) _setExit(operator, isExpelled ? Exit.Expelled : Exit.None);
    }

    function setRules(AdmissionRules calldata next) external onlyRole(DEFAULT_ADMIN_ROLE) {
        _setRules(next);
    }

    function standingsOf(address[] calldata operators) external view returns (Standing[] memory standings) {
        standings = new Standing[](operators.length);
        for (uint256 i = 0; i < operators.length; i++) {
            standings[i] = _standing(operators[i]);
        }
    }

    function _setRules(AdmissionRules calldata next) internal {
        if (
            next.probation < 1 minutes || next.probation > MAX_PERIOD || next.deadline < 1 hours
                || next.deadline > MAX_PERIOD || next.newcomersPerEpoch > MAX_NEWCOMERS || next.minScore > BPS
        ) revert InvalidAdmissionRules();
        rules = next;
        emit RulesUpdated(next);
    }

    /// A candidate that the cluster does not list is out at once; everybody else needs a migration first.
    function _setExit(address operator, Exit exit) internal {
        if (exits[operator] == Exit.None) exitSince[operator] = block.timestamp;
        exits[operator] = exit;
        emit ExitUpdated(operator, exit);
        if (!_isListed(operator)) _release(operator);
    }

    function _join(address operator) internal {
        _dequeue(operator);
        uint64 id = _idOf(operator);
        if (id != 0) joinedAt[id] = uint48(block.timestamp);
        emit Joined(operator);
    }

    function _release(address operator) internal {
        emit Released(operator, exits[operator]);
        delete exits[operator];
        if (_isCandidate(operator)) _dequeue(operator);
        uint64 id = _idOf(operator);
        if (id != 0) registry.remove(id);
    }

    function _joinedAt(address operator) internal view returns (uint48) {
        return joinedAt[_idOf(operator)];
    }

    function _isCandidate(address operator) internal view returns (bool) {
        return candidates[operator].appliedAt != 0;
    }

    function _isListed(address operator) internal view returns (bool) {
        return cluster.isOperator(operator);
    }

    function _idOf(address operator) internal view returns (uint64) {
        return registry.idOfClusterAddress(operator);
    }

    function _hasPassed(address candidate) internal view returns (bool) {
        return _areEnough(_oracles(candidate));
    }

    /// The facts are dear to read, so a migration reads only those of the operators that it moves.
    function _checkReviewed(address operator) internal view {
        if (exits[operator] < Exit.Left && exits[operator] != _dueExit(_standing(operator))) revert ReviewDue(operator);
    }

    /// Whether a member has shown for a whole epoch that it holds its data.
    function _hasProven(address operator, uint64 epoch) internal view returns (bool) {
        uint64 id = _idOf(operator);
        return _counts(epoch, id) && _finalScore(epoch, id) >= Math.max(1, rules.minScore)
            && manager.penaltyOf(epoch, id).failedAudits == 0;
    }

    function _lastReviewedEpoch() internal view returns (uint64 epoch) {
        epoch = manager.nextEpoch() - 1;
        if (!_isFinal(epoch)) epoch--;
    }

    function _dequeue(address operator) private {
        uint256 index = 0;
        while (queue[index] != operator) index++;
        for (; index + 1 < queue.length; index++) {
            queue[index] = queue[index + 1];
        }
        queue.pop();
        delete candidates[operator];
    }

    function _enrolled(address operator) private view returns (Standing memory) {
        if (!_isEnrolled(operator)) revert NotEnrolled(operator);
        return _standing(operator);
    }

    function _isEnrolled(address operator) private view returns (bool) {
        return operator != address(0) && (_isCandidate(operator) || _isListed(operator));
    }

    function _standing(address operator) private view returns (Standing memory s) {
        s.id = _idOf(operator);
        s.owner = registry.ownerAt(s.id, uint48(block.timestamp));
        s.weight = delegation.weightAt(s.owner, block.timestamp);
        s.isSuspended = manager.isSuspended(s.id);
        s.recentScore = _recentScore(s.id);
        s.exit = exits[operator];
        s.joinedAt = joinedAt[s.id];
        s.appliedAt = candidates[operator].appliedAt;
        s.oracles = _oracles(operator);
        s.data = candidates[operator].data;
    }

    function _dueExit(Standing memory s) private view returns (Exit) {
        if (s.isSuspended) return Exit.Suspension;
        if (s.weight < _minWeight()) return Exit.Stake;
        if (s.recentScore < rules.minScore) return Exit.LowScore;
        bool isOverdue = s.appliedAt != 0 && block.timestamp >= uint256(s.appliedAt) + rules.probation + GRACE;
        return isOverdue && !_areEnough(s.oracles) ? Exit.Probation : Exit.None;
    }

    function _recentScore(uint64 id) private view returns (uint256) {
        uint64 newest = _lastReviewedEpoch();
        return Math.max(_finalScore(newest, id), _finalScore(newest - 1, id));
    }

    function _finalScore(uint64 epoch, uint64 id) private view returns (uint256) {
        return _counts(epoch, id) ? manager.scoreOf(epoch, id) : BPS;
    }

    /// Whether the epoch has a final report, and the operator was a member for all of it.
    function _counts(uint64 epoch, uint64 id) private view returns (bool) {
        (,, bytes32 reportHash) = manager.accepted(epoch);
        return reportHash != 0 && _isFinal(epoch) && registry.isEligible(id, epoch) && joinedAt[id] <= Epochs.start(epoch);
    }

    function _isFinal(uint64 epoch) private view returns (bool) {
        uint256 reviewEnd = manager.claimableAt(epoch);
        return reviewEnd != 0 && block.timestamp >= reviewEnd;
    }

    function _oracles(address operator) private view returns (address[] memory oracles) {
        address[] storage all = candidates[operator].oracles;
        uint256 count = 0;
        for (uint256 i = 0; i < all.length; i++) {
            if (manager.hasRole(ORACLE_ROLE, all[i])) count++;
        }
        oracles = new address[](count);
        for (uint256 i = all.length; count > 0; i--) {
            if (manager.hasRole(ORACLE_ROLE, all[i - 1])) oracles[--count] = all[i - 1];
        }
    }

    function _areEnough(address[] memory oracles) private view returns (bool) {
        return oracles.length >= manager.requiredOracles();
    }

    function _minWeight() private view returns (uint256) {
        return manager.parametersOf(uint64(Epochs.at(block.timestamp))).minStakeWeight;
    }
}
// slither-disable-end reentrancy-no-eth,reentrancy-benign,reentrancy-events
