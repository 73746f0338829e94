// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";
import {Epochs} from "./Epochs.sol";
import {Governed} from "./Governed.sol";
import {OperatorRegistry} from "./OperatorRegistry.sol";
import {Penalties, Penalty, PenaltyRules} from "./Penalties.sol";
import {Statements} from "./Statements.sol";

/// How an epoch is scored and paid. Weights are basis points; amounts are wei.
struct Parameters {
    uint16 uptimeWeight;
    uint16 latencyWeight;
    uint32 minLatencyMicros;
    uint32 maxLatencyMicros;
    uint128 maxReward;
    uint128 minStakeWeight;
}

/// What the oracle saw in one epoch, in columns. A latency of 0 means that the operator never answered.
struct Report {
    uint64 epoch;
    uint64 start;
    uint64 end;
    uint64[] operatorIds;
    uint32[] uptimeUnits;
    uint32[] latencyMicros;
    uint16[] scores;
}

/// Checks the oracle's reports and keeps their scores. It holds no money.
///
/// Reports come in the order of their epochs, without gaps. The newest may be replaced until its epoch is final; a
/// first report is accepted however late it is. The order of the checks is part of the contract.
///
/// A report waits a day before it pays, and a guardian may void it meanwhile. A voided epoch pays nothing until the
/// oracle sends another revision, which it may do at any time, and which waits a day again.
///
/// Failed audits lower the scores of a report, and the same day is the time to contest that.
contract PerformanceManager is Governed {
    using Checkpoints for Checkpoints.Trace208;

    bytes32 public constant ORACLE_ROLE = keccak256("ORACLE_ROLE");
    bytes32 public constant GUARDIAN_ROLE = keccak256("GUARDIAN_ROLE");

    uint256 private constant REVIEW_PERIOD = 1 days;

    /// A first report within this time after its epoch is timely: its day counts from the epoch's end.
    uint256 private constant TIMELY_PERIOD = 2 hours;

    uint256 private constant BPS = 10_000;
    uint256 private constant UNITS_PER_EPOCH = 40_320;
    uint256 private constant MAX_LATENCY_MICROS = 60_000_000;
    uint256 private constant MAX_OPERATORS = 256;
    uint256 private constant MAX_REQUIRED_ORACLES = 16;

    struct Accepted {
        uint32 revision;
        uint64 acceptedAt;
        bytes32 reportHash;
        uint64[] operatorIds;
        uint16[] scores;
    }

    struct Review {
        uint64 endsAt;
        bool isVoided;
    }

    struct Appeal {
        bool isContested;
        bool isPardoned;
    }

    struct Suspension {
        bool isActive;
        /// Earlier epochs lead to no suspension.
        uint64 countsFrom;
    }

    OperatorRegistry public registry;

    /// The first epoch that is paid: the one after the deployment's.
    uint64 public firstEpoch;

    /// The first epoch without a report.
    uint64 public nextEpoch;

    /// Revision 0 means that the epoch has no report.
    mapping(uint64 epoch => Accepted) public accepted;

    /// From which epoch on which element of `parameterSets` counts.
    Checkpoints.Trace208 private schedule;
    Parameters[] private parameterSets;

    /// Zeros for the reports that version 1 accepted.
    mapping(uint64 epoch => Review) private reviews;

    /// The packed `PenaltyRules` from each epoch on; all zeros before the first entry.
    Checkpoints.Trace208 private penaltySchedule;

    /// One more column of the report; empty if it has no audits.
    mapping(uint64 epoch => uint16[]) private failedAudits;

    /// These outlast a replaced report, so that no oracle can undo a pardon.
    mapping(uint64 epoch => mapping(uint64 id => Appeal)) private appeals;
    mapping(uint64 id => Suspension) public suspensions;

    /// 0 stands for 1.
    uint8 private oracleQuorum;

    /// The hash of what each operator served and stored, as the epoch's report states it; 0 if it states nothing.
    /// No reward depends on it.
    mapping(uint64 epoch => bytes32) public accountsHashOf;

    event ReportAccepted(uint64 indexed epoch, uint32 revision, bytes32 reportHash, uint256 operators, address oracle);
    event ReportVoided(uint64 indexed epoch, uint32 revision, address guardian);
    event EpochClosedEmpty(uint64 indexed epoch);
    event ParametersScheduled(uint64 indexed effectiveFromEpoch, Parameters parameters);
    event PenaltyRulesScheduled(uint64 indexed effectiveFromEpoch, PenaltyRules rules);
    event PenaltyAnnounced(uint64 indexed epoch, uint64 indexed id, uint16 failedAudits, uint256 loss, bytes32 reportHash);
    event PenaltyContested(uint64 indexed epoch, uint64 indexed id, string reason);
    event PenaltyPardoned(uint64 indexed epoch, uint64 indexed id, address guardian);
    /// The operator is suspended, and whoever governs the cluster is asked to remove it.
    event RemovalProposed(uint64 indexed id, uint64 lastEpoch);
    event OperatorReinstated(uint64 indexed id);
    event RequiredOraclesUpdated(uint8 count);

    error EmptyReport();
    error EpochFinalized(uint256 epoch);
    error EpochNotEnded(uint256 epoch, uint256 time, uint256 end);
    error EpochNotFinalized(uint256 epoch, uint256 finalAt);
    error EpochOutOfOrder(uint256 expected, uint256 got);
    error InvalidAudits();
    error InvalidEpochBoundaries(uint256 epoch, uint256 start, uint256 end);
    error InvalidLatencyBounds();
    error InvalidOracleQuorum(uint256 count);
    error InvalidPenaltyRules();
    error InvalidWeights();
    error LatencyOutOfRange(uint256 id, uint256 micros);
    error MismatchedDataLengths(uint256 ids, uint256 units, uint256 latencies, uint256 scores);
    error NoGroundForSuspension(uint256 id, uint256 lastEpoch);
    error NoPenalty(uint256 id, uint256 epoch);
    error NoReport(uint256 epoch);
    error NotOwner(address caller, uint256 id);
    error OperatorsNotSorted(uint256 index);
    error ScoreMismatch(uint256 id, uint256 expected, uint256 got);
    error SubmissionsPaused();
    error TooFewOracles(uint256 count, uint256 required);
    error TooManyOperators(uint256 count);
    error UnchangedState();
    error UnknownOperator(uint256 id);
    error UptimeUnitsOutOfRange(uint256 id, uint256 units);
    error WrongRevision(uint256 expected, uint256 got);

    function initialize(address admin, address oracle, address registry_, Parameters calldata parameters)
        external
        initializer
    {
        _initializeRoles(admin);
        _grantRole(ORACLE_ROLE, _nonZero(oracle));
        registry = OperatorRegistry(_nonZero(registry_));
        firstEpoch = nextEpoch = _scheduleForNextEpoch(parameters);
    }

    function submitReport(Report calldata report, uint32 revision) external {
        _submit(report, new uint16[](0), 0, revision, new bytes[](0));
    }

    /// `failed` has each operator's share of failed audits in basis points, or nothing. The sender is one of the
    /// required oracles, and the others have signed `Statements.ofReport`.
    function submitAuditedReport(
        Report calldata report,
        uint16[] calldata failed,
        bytes32 accountsHash,
        uint32 revision,
        bytes[] calldata signatures
    ) external {
        _submit(report, failed, accountsHash, revision, signatures);
    }

    /// Stops a report that cannot be claimed yet. The admin may do that too.
    function voidReport(uint64 epoch) external {
        _checkGuardian();
        _checkInReview(epoch);
        reviews[epoch].isVoided = true;
        delete accepted[epoch].operatorIds;
        delete accepted[epoch].scores;
        emit ReportVoided(epoch, accepted[epoch].revision, msg.sender);
    }

    /// Lets later reports follow an epoch for which none will come; nobody is paid for it. The oracle has the whole
    /// finalization phase before. It also ends a voided epoch for good.
    function closeEpochWithoutReport(uint64 epoch) external onlyRole(DEFAULT_ADMIN_ROLE) {
        if (epoch != nextEpoch && !reviews[epoch].isVoided) revert EpochOutOfOrder(nextEpoch, epoch);
        if (block.timestamp < Epochs.finalAt(epoch)) revert EpochNotFinalized(epoch, Epochs.finalAt(epoch));
        _accept(epoch, 0, block.timestamp);
        delete accountsHashOf[epoch];
        emit EpochClosedEmpty(epoch);
    }

    /// Sets the parameters from the next epoch on. Those of an epoch that has begun never change.
    function scheduleParameters(Parameters calldata parameters) external onlyRole(DEFAULT_ADMIN_ROLE) {
        _scheduleForNextEpoch(parameters);
    }

    /// Sets what failed audits cost, from the next epoch on.
    function schedulePenaltyRules(PenaltyRules calldata rules) external onlyRole(DEFAULT_ADMIN_ROLE) {
        if (!Penalties.isValid(rules)) revert InvalidPenaltyRules();
        uint48 epoch = uint48(Epochs.at(block.timestamp) + 1);
        penaltySchedule.push(epoch, Penalties.pack(rules));
        emit PenaltyRulesScheduled(epoch, rules);
    }

    function setRequiredOracles(uint8 count) external onlyRole(DEFAULT_ADMIN_ROLE) {
        if (count == 0 || count > MAX_REQUIRED_ORACLES) revert InvalidOracleQuorum(count);
        oracleQuorum = count;
        emit RequiredOraclesUpdated(count);
    }

    /// Asks the guardian for a pardon. It delays nothing: otherwise every cheat would contest.
    function contest(uint64 epoch, uint64 id, string calldata reason) external {
        if (msg.sender != registry.ownerAt(id, uint48(block.timestamp))) revert NotOwner(msg.sender, id);
        _checkPenaltyInReview(epoch, id);
        appeals[epoch][id].isContested = true;
        emit PenaltyContested(epoch, id, reason);
    }

    /// Lifts a penalty that is not final yet. The admin may do that too.
    function pardon(uint64 epoch, uint64 id) external {
        _checkGuardian();
        _checkPenaltyInReview(epoch, id);
        appeals[epoch][id].isPardoned = true;
        emit PenaltyPardoned(epoch, id, msg.sender);
    }

    /// Anybody may suspend an operator whose epochs up to `lastEpoch` were withheld for good, as many as the rules say.
    function suspend(uint64 id, uint64 lastEpoch) external {
        Suspension storage suspension = suspensions[id];
        if (suspension.isActive) revert UnchangedState();
        uint64 count = penaltyRulesOf(lastEpoch).suspendAfter;
        bool isDue = count != 0 && uint256(lastEpoch) + 1 >= suspension.countsFrom + count;
        for (uint64 i = 0; isDue && i < count; i++) {
            isDue = _isWithheldForGood(lastEpoch - i, id);
        }
        if (!isDue) revert NoGroundForSuspension(id, lastEpoch);
        suspension.isActive = true;
        emit RemovalProposed(id, lastEpoch);
    }

    /// Ends a suspension. Only epochs that have not begun can lead to another.
    function reinstate(uint64 id) external onlyRole(DEFAULT_ADMIN_ROLE) {
        if (!isSuspended(id)) revert UnchangedState();
        suspensions[id] = Suspension(false, uint64(Epochs.at(block.timestamp) + 1));
        emit OperatorReinstated(id);
    }

    /// For epochs before the first, these are the parameters of the deployment.
    function parametersOf(uint64 epoch) public view returns (Parameters memory) {
        return parameterSets[schedule.upperLookupRecent(uint48(Math.min(epoch, type(uint48).max)))];
    }

    /// From when on the epoch's rewards can be claimed; 0 while it has no report, or a voided one.
    function claimableAt(uint64 epoch) public view returns (uint256) {
        Accepted storage record = accepted[epoch];
        Review storage review = reviews[epoch];
        if (record.revision == 0 || review.isVoided) return 0;
        return review.endsAt != 0 ? review.endsAt : Math.max(Epochs.finalAt(epoch), record.acceptedAt);
    }

    /// After its penalty; 0 for an operator that the report leaves out.
    function scoreOf(uint64 epoch, uint64 id) external view returns (uint16) {
        (bool isListed, uint256 index) = _find(epoch, id);
        if (!isListed) return 0;
        return uint16(accepted[epoch].scores[index] * (BPS - _loss(epoch, id)) / BPS);
    }

    function penaltyRulesOf(uint64 epoch) public view returns (PenaltyRules memory) {
        return Penalties.unpack(penaltySchedule.upperLookupRecent(uint48(Math.min(epoch, type(uint48).max))));
    }

    function penaltyOf(uint64 epoch, uint64 id) public view returns (Penalty memory) {
        (bool isListed, uint256 index) = _find(epoch, id);
        uint16 failed = isListed && index < failedAudits[epoch].length ? failedAudits[epoch][index] : 0;
        Appeal storage appeal = appeals[epoch][id];
        return Penalty(failed, appeal.isContested, appeal.isPardoned);
    }

    function isSuspended(uint64 id) public view returns (bool) {
        return suspensions[id].isActive;
    }

    function requiredOracles() public view returns (uint8) {
        return oracleQuorum == 0 ? 1 : oracleQuorum;
    }

    function hashOf(Report calldata report) public pure returns (bytes32) {
        Report memory r = report;
        return keccak256(abi.encode(r.epoch, r.start, r.end, r.operatorIds, r.uptimeUnits, r.latencyMicros, r.scores));
    }

    /// The score in basis points. Every division rounds down.
    // slither-disable-next-line divide-before-multiply
    function score(Parameters memory p, uint256 uptimeUnits, uint256 latencyMicros) public pure returns (uint256) {
        uint256 uptime = uptimeUnits * BPS / UNITS_PER_EPOCH;
        uint256 margin = latencyMicros == 0 ? 0 : Math.saturatingSub(p.maxLatencyMicros, latencyMicros);
        uint256 latency = Math.min(BPS, margin * BPS / (p.maxLatencyMicros - p.minLatencyMicros));
        return (p.uptimeWeight * uptime + p.latencyWeight * latency) / BPS;
    }

    function _submit(Report calldata report, uint16[] memory failed, bytes32 accountsHash, uint32 revision, bytes[] memory signatures)
        private
    {
        if (paused) revert SubmissionsPaused();
        _checkRole(ORACLE_ROLE);
        _checkShape(report);
        _checkOrder(report.epoch);
        _checkEntries(report);
        Accepted storage record = accepted[report.epoch];
        if (revision != record.revision + 1) revert WrongRevision(record.revision + 1, revision);
        _checkAudits(failed, report.scores.length);
        bytes32 reportHash = failed.length == 0 ? hashOf(report) : keccak256(abi.encode(hashOf(report), failed));
        _checkOracles(Statements.ofReport(reportHash, accountsHash, revision), signatures);

        bool isTimely = revision == 1 && block.timestamp <= report.end + TIMELY_PERIOD;
        _accept(report.epoch, reportHash, (isTimely ? report.end : block.timestamp) + REVIEW_PERIOD);
        record.operatorIds = report.operatorIds;
        record.scores = report.scores;
        failedAudits[report.epoch] = failed;
        accountsHashOf[report.epoch] = accountsHash;
        emit ReportAccepted(report.epoch, revision, reportHash, report.scores.length, msg.sender);
        _penalize(report.epoch, report.operatorIds, failed);
    }

    function _penalize(uint64 epoch, uint64[] calldata ids, uint16[] memory failed) private {
        Accepted storage record = accepted[epoch];
        PenaltyRules memory rules = penaltyRulesOf(epoch);
        for (uint256 i = 0; i < ids.length; i++) {
            if (isSuspended(ids[i])) record.scores[i] = 0;
            uint256 loss = failed.length == 0 ? 0 : Penalties.loss(rules, Penalty(failed[i], false, false));
            if (loss != 0) emit PenaltyAnnounced(epoch, ids[i], failed[i], loss, record.reportHash);
        }
    }

    function _find(uint64 epoch, uint64 id) private view returns (bool isListed, uint256 index) {
        uint64[] storage ids = accepted[epoch].operatorIds;
        uint256 low = 0;
        uint256 high = ids.length;
        while (low < high) {
            uint256 middle = (low + high) / 2;
            if (ids[middle] == id) return (true, middle);
            (low, high) = ids[middle] < id ? (middle + 1, high) : (low, middle);
        }
        return (false, 0);
    }

    function _loss(uint64 epoch, uint64 id) private view returns (uint256) {
        return Penalties.loss(penaltyRulesOf(epoch), penaltyOf(epoch, id));
    }

    function _isWithheldForGood(uint64 epoch, uint64 id) private view returns (bool) {
        uint256 reviewEnd = claimableAt(epoch);
        return reviewEnd != 0 && block.timestamp >= reviewEnd
            && Penalties.withholds(penaltyRulesOf(epoch), penaltyOf(epoch, id));
    }

    /// Each oracle counts once. What is no oracle's signature is ignored, so that a liar cannot spoil the others'.
    function _countOracles(bytes32 statement, bytes[] memory signatures, address sender) private view returns (uint256 count) {
        bytes32 digest = Statements.digest(statement);
        address[] memory accounts = new address[](signatures.length + 1);
        accounts[signatures.length] = sender;
        for (uint256 i = 0; i < signatures.length; i++) {
            (accounts[i],,) = ECDSA.tryRecover(digest, signatures[i]);
        }
        for (uint256 i = 0; i < accounts.length; i++) {
            bool counts = accounts[i] != address(0) && hasRole(ORACLE_ROLE, accounts[i]);
            for (uint256 j = 0; counts && j < i; j++) {
                counts = accounts[j] != accounts[i];
            }
            if (counts) count++;
        }
    }

    function _checkOracles(bytes32 statement, bytes[] memory signatures) private view {
        uint256 count = _countOracles(statement, signatures, msg.sender);
        if (count < requiredOracles()) revert TooFewOracles(count, requiredOracles());
    }

    function _checkGuardian() private view {
        if (!hasRole(DEFAULT_ADMIN_ROLE, msg.sender)) _checkRole(GUARDIAN_ROLE);
    }

    function _checkInReview(uint64 epoch) private view {
        uint256 reviewEnd = claimableAt(epoch);
        if (reviewEnd == 0) revert NoReport(epoch);
        if (block.timestamp >= reviewEnd) revert EpochFinalized(epoch);
    }

    function _checkPenaltyInReview(uint64 epoch, uint64 id) private view {
        _checkInReview(epoch);
        if (_loss(epoch, id) == 0) revert NoPenalty(id, epoch);
    }

    function _checkAudits(uint16[] memory failed, uint256 operators) private pure {
        if (failed.length != 0 && failed.length != operators) revert InvalidAudits();
        for (uint256 i = 0; i < failed.length; i++) {
            if (failed[i] > BPS) revert InvalidAudits();
        }
    }

    function _checkShape(Report calldata report) private pure {
        uint256 count = report.operatorIds.length;
        if (report.uptimeUnits.length != count || report.latencyMicros.length != count || report.scores.length != count)
        {
            revert MismatchedDataLengths(
                count, report.uptimeUnits.length, report.latencyMicros.length, report.scores.length
            );
        }
        if (count == 0) revert EmptyReport();
        if (count > MAX_OPERATORS) revert TooManyOperators(count);
        if (report.start != Epochs.start(report.epoch) || report.end != Epochs.end(report.epoch)) {
            revert InvalidEpochBoundaries(report.epoch, report.start, report.end);
        }
    }

    function _checkOrder(uint64 epoch) private view {
        if (block.timestamp < Epochs.end(epoch)) revert EpochNotEnded(epoch, block.timestamp, Epochs.end(epoch));
        if (epoch == nextEpoch || reviews[epoch].isVoided) return;
        if (epoch + 1 != nextEpoch || epoch < firstEpoch) revert EpochOutOfOrder(nextEpoch, epoch);
        if (block.timestamp >= Epochs.finalAt(epoch)) revert EpochFinalized(epoch);
    }

    function _checkEntries(Report calldata report) private view {
        uint64[] calldata ids = report.operatorIds;
        for (uint256 i = 1; i < ids.length; i++) {
            if (ids[i] <= ids[i - 1]) revert OperatorsNotSorted(i);
        }
        Parameters memory parameters = parametersOf(report.epoch);
        for (uint256 i = 0; i < ids.length; i++) {
            uint256 units = report.uptimeUnits[i];
            uint256 latency = report.latencyMicros[i];
            if (!registry.isEligible(ids[i], report.epoch)) revert UnknownOperator(ids[i]);
            if (units > UNITS_PER_EPOCH) revert UptimeUnitsOutOfRange(ids[i], units);
            if (latency > MAX_LATENCY_MICROS || (units == 0 && latency != 0)) revert LatencyOutOfRange(ids[i], latency);
            uint256 expected = score(parameters, units, latency);
            if (report.scores[i] != expected) revert ScoreMismatch(ids[i], expected, report.scores[i]);
        }
    }

    function _accept(uint64 epoch, bytes32 reportHash, uint256 reviewEnd) private {
        Accepted storage record = accepted[epoch];
        record.revision++;
        record.acceptedAt = uint64(block.timestamp);
        record.reportHash = reportHash;
        reviews[epoch] = Review(uint64(reviewEnd), false);
        if (epoch == nextEpoch) nextEpoch = epoch + 1;
    }

    function _scheduleForNextEpoch(Parameters calldata p) private returns (uint48 epoch) {
        if (uint256(p.uptimeWeight) + p.latencyWeight != BPS) revert InvalidWeights();
        if (p.minLatencyMicros >= p.maxLatencyMicros || p.maxLatencyMicros > MAX_LATENCY_MICROS) {
            revert InvalidLatencyBounds();
        }
        epoch = uint48(Epochs.at(block.timestamp) + 1);
        schedule.push(epoch, uint208(parameterSets.length));
        parameterSets.push(p);
        emit ParametersScheduled(epoch, p);
    }
}
