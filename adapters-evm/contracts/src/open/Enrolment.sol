// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {EIP712Upgradeable} from "@openzeppelin/contracts-upgradeable/utils/cryptography/EIP712Upgradeable.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {SignatureChecker} from "@openzeppelin/contracts/utils/cryptography/SignatureChecker.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Cluster} from "../Cluster.sol";
import {Epochs} from "../incentive/Epochs.sol";
import {Governed} from "../incentive/Governed.sol";
import {OperatorRegistry} from "../incentive/OperatorRegistry.sol";
import {PerformanceManager} from "../incentive/PerformanceManager.sol";
import {Assessor} from "./Assessor.sol";
import {Delegation} from "./Delegation.sol";
import {Exit, IEnrolment, Standing} from "./IEnrolment.sol";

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

// It changes only the cluster and the registry, and neither calls back.
// slither-disable-start reentrancy-no-eth,reentrancy-benign,reentrancy-events

/// Who wants to join an open network, and who has to go. `Admission` moves them in and out.
abstract contract Enrolment is Governed, EIP712Upgradeable, IEnrolment {
    /// Keeps the gas low of a migration that adds several candidates.
    uint256 internal constant MAX_DATA_BYTES = 1024;

    uint256 private constant BPS = 10_000;
    uint256 private constant MAX_PERIOD = 30 days;
    uint256 private constant MAX_NEWCOMERS = 16;

    /// How long a member must keep its stake to get back the part of the grace period that it has used.
    uint256 private constant GRACE_RENEWAL = 13 weeks;

    bytes32 private constant ORACLE_ROLE = keccak256("ORACLE_ROLE");
    bytes32 private constant APPLY_TYPE =
        keccak256("Apply(address owner,bytes32 networkKey,bytes data,uint256 validUntil)");

    struct Candidate {
        uint48 appliedAt;
        address[] oracles;
        bytes data;
    }

    /// A lack of stake that has ended. Its duration includes the earlier ones that still counted.
    struct Shortfall {
        uint48 duration;
        uint48 endedAt;
    }

    /// Deployed with this code, so an upgrade replaces both.
    Assessor internal immutable ASSESSOR = new Assessor();

    Cluster public cluster;
    PerformanceManager public manager;
    OperatorRegistry public registry;
    Delegation public delegation;
    AdmissionRules public rules;

    /// The candidates, in the order in which they applied.
    address[] internal queue;
    mapping(address operator => Candidate) internal candidates;
    mapping(address operator => Exit) public exits;

    /// When each operator got its shards: 0 for those of the time before, and never for a candidate.
    mapping(uint64 id => uint48) public joinedAt;

    /// When a reason to go was recorded, less the part of the grace period that was already used then.
    mapping(address operator => uint256) private graceStart;
    mapping(address operator => Shortfall) private shortfalls;

    /// The account that applied for each operator, and the latest application of each account.
    mapping(uint64 id => address) public applicantOf;
    mapping(address account => uint64 id) private lastApplicationOf;

    /// When the latest pause ended.
    uint256 private resumedAt;

    /// Leaves room for later fields of this contract in front of those of `Admission`.
    uint256[3] private enrolmentGap;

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
    error TooLittleWeight(uint256 weight, uint256 needed);
    error UnchangedState();
    error WeightInUse(uint256 until);

    /// The sender is the account that stakes and is paid. The operator's account and the network key have signed.
    function applyFor(Application calldata a) external whenNotPaused {
        if (a.data.length == 0 || a.data.length > MAX_DATA_BYTES) revert InvalidApplication(a.data.length);
        _checkWeight();
        bytes32 consent = keccak256(abi.encode(APPLY_TYPE, msg.sender, a.networkKey, keccak256(a.data), a.validUntil));
        if (!SignatureChecker.isValidSignatureNow(a.operator, _hashTypedDataV4(consent), a.operatorSignature)) {
            revert InvalidConsent(a.operator);
        }

        // The registry refuses a known operator, and a second one of the same owner.
        uint64 id = registry.register(a.operator, msg.sender, a.networkKey, a.keySignature, a.validUntil);
        if (_isListed(a.operator) || _isCandidate(a.operator)) revert InvalidAddress(a.operator);
        _reserveWeight(id);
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
        uint256 until = _probationEnd(operator);
        if (block.timestamp < until) revert InProbation(until);
        for (uint256 i = 0; i < candidate.oracles.length; i++) {
            if (candidate.oracles[i] == msg.sender) revert UnchangedState();
        }
        candidate.oracles.push(msg.sender);
        emit Vouched(operator, msg.sender);
    }

    /// The operator's owner gives up an application, or asks to be relieved of its shards. That is final.
    function leave(address operator) external whenNotPaused {
        _checkEnrolled(operator);
        uint64 id = _idOf(operator);
        if (msg.sender != registry.ownerAt(id, uint48(block.timestamp))) revert NotOwner(msg.sender, id);
        if (exits[operator] >= Exit.Left) revert UnchangedState();
        _setExit(operator, Exit.Left);
    }

    /// Anybody may record that there is a reason for an operator to go, or no longer.
    function review(address operator) external whenNotPaused {
        _checkEnrolled(operator);
        Exit due = ASSESSOR.dueExit(this, operator);
        if (exits[operator] >= Exit.Left || exits[operator] == due) revert UnchangedState();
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

    function standingsOf(address[] calldata operators) external view returns (Standing[] memory) {
        bytes memory answer = Address.functionStaticCall(address(ASSESSOR), abi.encodeCall(Assessor.standingsOf, (this, operators)));
        // The answer is passed on as it is, because the code to decode and encode it again is large.
        // solhint-disable-next-line no-inline-assembly
        assembly ("memory-safe") {
            return(add(answer, 32), mload(answer))
        }
    }

    /// One probation before `graceEnd`. Tools add the probation to it, which is right for every version.
    function exitSince(address operator) external view returns (uint256) {
        return graceEnd(operator) - rules.probation;
    }

    /// Answers as `Standing` does.
    function applicationOf(address operator) external view returns (uint48 appliedAt, bytes memory data) {
        if (_isCandidate(operator)) appliedAt = uint48(_probationEnd(operator) - rules.probation);
        data = candidates[operator].data;
    }

    /// Those that have vouched for a candidate, even if they are no longer oracles.
    function vouchersOf(address candidate) external view returns (address[] memory) {
        return candidates[candidate].oracles;
    }

    /// Until when a member may end its recorded reason to go. New backers and owners count from the next epoch, so
    /// for a lack of stake this is the end of an epoch.
    function graceEnd(address operator) public view returns (uint256 end) {
        end = graceStart[operator] + rules.probation;
        if (exits[operator] == Exit.Stake) end = Epochs.end(Epochs.at(end));
    }

    function _setPaused(bool value) internal override {
        if (paused && !value) resumedAt = block.timestamp;
        super._setPaused(value);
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
        _trackGrace(operator);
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
        delete shortfalls[operator];
        if (_isCandidate(operator)) _dequeue(operator);
        uint64 id = _idOf(operator);
        if (id != 0) registry.remove(id);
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

    /// Called before the recorded reason changes. Time without stake adds up: otherwise members could take turns with
    /// one stake, and each turn would restart a grace period.
    function _trackGrace(address operator) private {
        if (exits[operator] == Exit.Stake) {
            shortfalls[operator] = Shortfall(uint48(block.timestamp - graceStart[operator]), uint48(block.timestamp));
        } else if (exits[operator] == Exit.None) {
            Shortfall storage last = shortfalls[operator];
            graceStart[operator] = block.timestamp - (block.timestamp < last.endedAt + GRACE_RENEWAL ? last.duration : 0);
        }
    }

    /// Lets the sender's weight count for a new operator, unless it still counts for one that it has transferred.
    function _reserveWeight(uint64 id) private {
        if (ASSESSOR.isWeightInUse(this, msg.sender, lastApplicationOf[msg.sender])) {
            revert WeightInUse(Epochs.end(Epochs.at(block.timestamp)));
        }
        applicantOf[id] = msg.sender;
        lastApplicationOf[msg.sender] = id;
    }

    function _checkWeight() private view {
        (uint256 weight, uint256 needed) = ASSESSOR.weightOf(this, msg.sender);
        if (weight < needed) revert TooLittleWeight(weight, needed);
    }

    /// Oracles cannot vouch during a pause, so the time in which they must do so restarts after it.
    function _probationEnd(address candidate) private view returns (uint256) {
        return Math.max(uint256(candidates[candidate].appliedAt) + rules.probation, resumedAt);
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

    function _checkEnrolled(address operator) private view {
        if (!_isEnrolled(operator)) revert NotEnrolled(operator);
    }

    function _isEnrolled(address operator) private view returns (bool) {
        return operator != address(0) && (_isCandidate(operator) || _isListed(operator));
    }
}
// slither-disable-end reentrancy-no-eth,reentrancy-benign,reentrancy-events
