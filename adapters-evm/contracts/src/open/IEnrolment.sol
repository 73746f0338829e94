// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {OperatorRegistry} from "../incentive/OperatorRegistry.sol";
import {PerformanceManager} from "../incentive/PerformanceManager.sol";
import {Delegation} from "./Delegation.sol";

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
    /// Of the account that stakes for it in this epoch, with its backers.
    uint256 weight;
    bool isSuspended;
    /// The better of its last two final scores; 100 % if it has no two.
    uint256 recentScore;
    Exit exit;
    uint48 joinedAt;
    /// 0 for a member. A pause moves it forward, so that the probation ends no earlier than the pause.
    uint48 appliedAt;
    /// Those that have vouched for a candidate, and still are oracles.
    address[] oracles;
    bytes data;
}

/// The records of `Enrolment` that other contracts read.
interface IEnrolment {
    function registry() external view returns (OperatorRegistry);
    function manager() external view returns (PerformanceManager);
    function delegation() external view returns (Delegation);
    function rules() external view returns (uint32 probation, uint32 deadline, uint16 newcomersPerEpoch, uint16 minScore);
    function exits(address operator) external view returns (Exit);
    function graceEnd(address operator) external view returns (uint256);
    function joinedAt(uint64 id) external view returns (uint48);
    function applicantOf(uint64 id) external view returns (address);
    function applicationOf(address operator) external view returns (uint48 appliedAt, bytes memory data);
    function vouchersOf(address candidate) external view returns (address[] memory);
}
