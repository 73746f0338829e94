// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

/// All that other contracts need of StakeWeight, ours or the one on OP Mainnet.
interface IStakeWeight {
    function balanceOfAtTime(address account, uint256 time) external view returns (uint256);
    function totalSupply() external view returns (uint256);
}
