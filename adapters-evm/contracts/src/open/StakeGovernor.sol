// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.26;

import {Governor} from "@openzeppelin/contracts/governance/Governor.sol";
import {GovernorCountingSimple} from "@openzeppelin/contracts/governance/extensions/GovernorCountingSimple.sol";
import {GovernorSettings} from "@openzeppelin/contracts/governance/extensions/GovernorSettings.sol";
import {GovernorStorage} from "@openzeppelin/contracts/governance/extensions/GovernorStorage.sol";
import {GovernorTimelockControl} from "@openzeppelin/contracts/governance/extensions/GovernorTimelockControl.sol";
import {TimelockController} from "@openzeppelin/contracts/governance/TimelockController.sol";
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
contract StakeGovernor is GovernorSettings, GovernorCountingSimple, GovernorStorage, GovernorTimelockControl {
    uint256 private constant BPS = 10_000;
    uint256 private constant MAX_DESCRIPTION_BYTES = 1000;

    IStakeWeight private immutable STAKE_WEIGHT;

    uint16 public quorumBps;

    /// Kept here, since providers do not serve old logs.
    mapping(uint256 proposalId => string) public descriptionOf;

    /// Fixed when a proposal is made: the StakeWeight of OP Mainnet cannot tell the total of a time that has passed.
    mapping(uint256 snapshot => uint256) private quorums;

    event QuorumSet(uint16 quorumBps);

    error DescriptionTooLong(uint256 size);
    error InvalidQuorum(uint256 quorumBps);

    constructor(IStakeWeight stakeWeight, VotingRules memory rules)
        Governor("WCN Governor")
        GovernorSettings(rules.delay, rules.period, rules.threshold)
        GovernorTimelockControl(new TimelockController(rules.timelockDelay, _onlyThis(), _onlyThis(), address(0)))
    {
        STAKE_WEIGHT = stakeWeight;
        _setQuorum(rules.quorum);
    }

    function setQuorum(uint16 bps) external onlyGovernance {
        _setQuorum(bps);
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
        uint256 snapshot = proposalSnapshot(id);
        if (quorums[snapshot] == 0) quorums[snapshot] = STAKE_WEIGHT.totalSupply() * quorumBps / BPS;
    }

    function _setQuorum(uint16 bps) private {
        if (bps == 0 || bps > BPS) revert InvalidQuorum(bps);
        quorumBps = bps;
        emit QuorumSet(bps);
    }

    function _onlyThis() private view returns (address[] memory accounts) {
        accounts = new address[](1);
        accounts[0] = address(this);
    }

    // ---- Solidity demands these of a contract with several bases

    function proposalThreshold() public view override(Governor, GovernorSettings) returns (uint256) {
        return super.proposalThreshold();
    }

    function state(uint256 id) public view override(Governor, GovernorTimelockControl) returns (ProposalState) {
        return super.state(id);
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

    function _executeOperations(uint256 id, address[] memory to, uint256[] memory values, bytes[] memory data, bytes32 hash)
        internal
        override(Governor, GovernorTimelockControl)
    {
        super._executeOperations(id, to, values, data, hash);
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
