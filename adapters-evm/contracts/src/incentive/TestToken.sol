// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";

/// Stands in for WCT on test networks. All of its billion tokens begin in one account.
contract TestToken is ERC20 {
    constructor(address holder) ERC20("Test WCT", "tWCT") {
        _mint(holder, 1_000_000_000 ether);
    }
}
