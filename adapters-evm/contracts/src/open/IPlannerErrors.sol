// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

/// Why `MigrationPlanner` allows no migration. `Admission` passes these errors on, so its ABI lists them too.
interface IPlannerErrors {
    error MemberLacksStake(address member);
    error NewcomerLimit(uint256 until);
    error NothingToDo();
    error ReviewDue(address operator);
    error TooFewCandidates(uint256 ready, uint256 needed);
    error TooManyUnproven();
}
