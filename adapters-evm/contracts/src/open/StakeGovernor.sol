// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {Governor} from "@openzeppelin/contracts/governance/Governor.sol";
import {GovernorCountingSimple} from "@openzeppelin/contracts/governance/extensions/GovernorCountingSimple.sol";
import {GovernorPreventLateQuorum} from "@openzeppelin/contracts/governance/extensions/GovernorPreventLateQuorum.sol";
import {GovernorSettings} from "@openzeppelin/contracts/governance/extensions/GovernorSettings.sol";
import {GovernorStorage} from "@openzeppelin/contracts/governance/extensions/GovernorStorage.sol";
import {GovernorTimelockControl} from "@openzeppelin/contracts/governance/extensions/GovernorTimelockControl.sol";
import {TimelockController} from "@openzeppelin/contracts/governance/TimelockController.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IStakeWeight} from "../incentive/IStakeWeight.sol";

/// Times are seconds.
struct VotingRules {
    uint48 delay;
    uint32 period;
    uint32 timelockDelay;
    /// In basis points of all stake weight. Votes for a proposal and abstentions count.
    uint16 quorum;
    /// The weight that it takes to propose.
    uint256 threshold;
}

/// OpenZeppelin's governor with stake weight as votes. It makes its own timelock, which obeys nobody else.
contract StakeGovernor is
    GovernorSettings,
    GovernorCountingSimple,
    GovernorPreventLateQuorum,
    GovernorStorage,
    GovernorTimelockControl
{
    /// As in `Governed`. Governors before version 5 lack this function.
    uint256 public constant VERSION = 5;

    uint256 private constant BPS = 10_000;
    uint256 private constant MAX_DESCRIPTION_BYTES = 1000;
    uint256 private constant MAX_PERIOD = 30 days;
    uint256 private constant MAX_OPEN_PER_PROPOSER = 8;

    /// How long an accepted proposal can be queued, and a ready one executed.
    uint256 private constant LIFETIME = 14 days;

    /// How many proposals one call looks at: to list the open ones, and to pass over ended ones.
    uint256 private constant PAGE = 128;
    uint256 private constant SWEEP = 16;

    /// What the votes so far would decide, and until when the latest change of that can be answered.
    struct Outcome {
        bool isPassing;
        uint48 answerUntil;
    }

    IStakeWeight private immutable STAKE_WEIGHT;

    uint16 public quorumBps;

    /// Kept here, since providers do not serve old logs.
    mapping(uint256 proposalId => string) public descriptionOf;

    /// Of the greater total weight: at the proposal, or at its first vote. The StakeWeight of OP Mainnet cannot tell
    /// the total of a time that has passed.
    mapping(uint256 snapshot => uint256) private quorums;
    mapping(uint256 snapshot => bool) private isQuorumFixed;

    mapping(uint256 proposalId => Outcome) private outcomes;

    uint256[] private ids;

    /// All proposals before this index have ended.
    uint256 private firstOpen;
    // Written through a storage pointer, which Slither does not follow.
    // slither-disable-next-line uninitialized-state
    mapping(address proposer => uint256[MAX_OPEN_PER_PROPOSER]) private latestOf;

    event QuorumSet(uint16 quorumBps);

    error DescriptionTooLong(uint256 size);
    error InvalidQuorum(uint256 quorumBps);
    error InvalidVotingRules();
    error TooManyProposals(address proposer);
    error UnreachedVotingRules();

    constructor(IStakeWeight stakeWeight, VotingRules memory rules)
        Governor("WCN Governor")
        GovernorSettings(rules.delay, rules.period, rules.threshold)
        GovernorPreventLateQuorum(rules.period / 2)
        GovernorTimelockControl(new TimelockController(rules.timelockDelay, _onlyThis(), _onlyThis(), address(0)))
    {
        STAKE_WEIGHT = stakeWeight;
        _setQuorum(rules.quorum);
        _checkRanges();
    }

    function setQuorum(uint16 bps) external onlyGovernance {
        _setQuorum(bps);
    }

    /// The open proposals among a page of them, with 0 for each ended one. `next` is 0 after the last page.
    function openProposals(uint256 from) external view returns (uint256[] memory page, uint256 next) {
        from = Math.max(from, firstOpen);
        page = new uint256[](Math.min(PAGE, ids.length - from));
        for (uint256 i = 0; i < page.length; i++) {
            if (_isOpen(ids[from + i])) page[i] = ids[from + i];
        }
        if (from + PAGE < ids.length) next = from + PAGE;
    }

    function state(uint256 id) public view override(Governor, GovernorTimelockControl) returns (ProposalState current) {
        current = super.state(id);
        bool isAccepted = current == ProposalState.Succeeded || current == ProposalState.Queued;
        if (isAccepted && block.timestamp > Math.max(proposalDeadline(id), proposalEta(id)) + LIFETIME) {
            return ProposalState.Expired;
        }
    }

    function proposalDeadline(uint256 id) public view override(Governor, GovernorPreventLateQuorum) returns (uint256) {
        return Math.max(super.proposalDeadline(id), outcomes[id].answerUntil);
    }

    function quorum(uint256 snapshot) public view override returns (uint256) {
        return quorums[snapshot];
    }

    function clock() public view override returns (uint48) {
        return uint48(block.timestamp);
    }

    // solhint-disable-next-line func-name-mixedcase
    function CLOCK_MODE() public pure override returns (string memory) {
        return "mode=timestamp";
    }

    function _getVotes(address account, uint256 time, bytes memory) internal view override returns (uint256) {
        return STAKE_WEIGHT.balanceOfAtTime(account, time);
    }

    function _propose(address[] memory to, uint256[] memory values, bytes[] memory data, string memory text, address proposer)
        internal
        override(Governor, GovernorStorage)
        returns (uint256 id)
    {
        if (bytes(text).length > MAX_DESCRIPTION_BYTES) revert DescriptionTooLong(bytes(text).length);
        id = super._propose(to, values, data, text, proposer);
        descriptionOf[id] = text;
        _raiseQuorum(proposalSnapshot(id));
        _list(id, proposer);
    }

    function _tallyUpdated(uint256 id) internal override(Governor, GovernorPreventLateQuorum) {
        uint256 snapshot = proposalSnapshot(id);
        if (!isQuorumFixed[snapshot]) _raiseQuorum(snapshot);
        isQuorumFixed[snapshot] = true;
        super._tallyUpdated(id);
        _extendIfTurned(id);
    }

    /// Whatever its calls are, a proposal must leave rules under which the next one can pass. So it may raise the
    /// quorum only to its own turnout, and the threshold only to its proposer's weight.
    function _executeOperations(uint256 id, address[] memory to, uint256[] memory values, bytes[] memory data, bytes32 hash)
        internal
        override(Governor, GovernorTimelockControl)
    {
        (, uint256 inFavour, uint256 abstaining) = proposalVotes(id);
        uint256 maxQuorumBps = Math.max(quorumBps, (inFavour + abstaining) * BPS / Math.max(1, _totalWeight()));
        uint256 maxThreshold = Math.max(proposalThreshold(), _getVotes(proposalProposer(id), block.timestamp, ""));
        address before = timelock();
        super._executeOperations(id, to, values, data, hash);
        if (timelock() != before) revert InvalidVotingRules();
        _checkRanges();
        if (quorumBps > maxQuorumBps || proposalThreshold() > maxThreshold) revert UnreachedVotingRules();
    }

    /// Half of the period is left to answer a quorum or a new outcome, however late it comes.
    function _setVotingPeriod(uint32 period) internal override {
        super._setVotingPeriod(period);
        _setLateQuorumVoteExtension(period / 2);
    }

    /// No guardian may cancel: it could then keep itself from being replaced.
    function _validateCancel(uint256 id, address caller) internal view override returns (bool) {
        return _isOpen(id) && caller == proposalProposer(id);
    }

    /// OpenZeppelin extends a vote only once, at its quorum, which an abstention can reach while the proposal is losing.
    function _extendIfTurned(uint256 id) private {
        Outcome storage outcome = outcomes[id];
        if (outcome.isPassing == (_quorumReached(id) && _voteSucceeded(id))) return;
        outcome.isPassing = !outcome.isPassing;
        uint48 until = clock() + lateQuorumVoteExtension();
        if (until > proposalDeadline(id)) {
            outcome.answerUntil = until;
            emit ProposalExtended(id, until);
        }
    }

    function _list(uint256 id, address proposer) private {
        uint256[MAX_OPEN_PER_PROPOSER] storage own = latestOf[proposer];
        uint256 place = 0;
        while (own[place] != 0 && _isOpen(own[place])) {
            if (++place == MAX_OPEN_PER_PROPOSER) revert TooManyProposals(proposer);
        }
        own[place] = id;
        ids.push(id);
        uint256 first = firstOpen;
        while (first < firstOpen + SWEEP && !_isOpen(ids[first])) first++;
        firstOpen = first;
    }

    function _raiseQuorum(uint256 snapshot) private {
        quorums[snapshot] = Math.max(quorums[snapshot], _totalWeight() * quorumBps / BPS);
    }

    function _setQuorum(uint16 bps) private {
        if (bps == 0 || bps > BPS) revert InvalidQuorum(bps);
        quorumBps = bps;
        emit QuorumSet(bps);
    }

    function _checkRanges() private view {
        bool isWorkable = _isPeriod(votingDelay(), 1 minutes) && _isPeriod(votingPeriod(), 1 hours)
            && _isPeriod(TimelockController(payable(timelock())).getMinDelay(), 1 minutes)
            && lateQuorumVoteExtension() == votingPeriod() / 2 && _hasRole(keccak256("PROPOSER_ROLE"))
            && _hasRole(keccak256("EXECUTOR_ROLE"));
        if (!isWorkable) revert InvalidVotingRules();
    }

    function _hasRole(bytes32 role) private view returns (bool) {
        return TimelockController(payable(timelock())).hasRole(role, address(this));
    }

    function _isOpen(uint256 id) private view returns (bool) {
        ProposalState current = state(id);
        return current <= ProposalState.Active || current == ProposalState.Succeeded || current == ProposalState.Queued;
    }

    function _totalWeight() private view returns (uint256) {
        return STAKE_WEIGHT.totalSupply();
    }

    function _isPeriod(uint256 time, uint256 min) private pure returns (bool) {
        return time >= min && time <= MAX_PERIOD;
    }

    function _onlyThis() private view returns (address[] memory accounts) {
        accounts = new address[](1);
        accounts[0] = address(this);
    }

    // ---- Solidity demands these of a contract with several bases

    function proposalThreshold() public view override(Governor, GovernorSettings) returns (uint256) {
        return super.proposalThreshold();
    }

    function proposalNeedsQueuing(uint256 id) public view override(Governor, GovernorTimelockControl) returns (bool) {
        return super.proposalNeedsQueuing(id);
    }

    function _queueOperations(uint256 id, address[] memory to, uint256[] memory values, bytes[] memory data, bytes32 hash)
        internal
        override(Governor, GovernorTimelockControl)
        returns (uint48)
    {
        return super._queueOperations(id, to, values, data, hash);
    }

    function _cancel(address[] memory to, uint256[] memory values, bytes[] memory data, bytes32 hash)
        internal
        override(Governor, GovernorTimelockControl)
        returns (uint256)
    {
        return super._cancel(to, values, data, hash);
    }

    function _executor() internal view override(Governor, GovernorTimelockControl) returns (address) {
        return super._executor();
    }
}
