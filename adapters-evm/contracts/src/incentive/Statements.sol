// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {MessageHashUtils} from "@openzeppelin/contracts/utils/cryptography/MessageHashUtils.sol";

/// What oracles sign (EIP-712). A statement is the hash of a typed struct, so statements of two kinds never collide.
library Statements {
    bytes32 private constant DOMAIN_TYPE =
        keccak256("EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)");
    bytes32 private constant REPORT_TYPE = keccak256("Report(bytes32 reportHash,bytes32 accountsHash,uint32 revision)");

    function ofReport(bytes32 reportHash, bytes32 accountsHash, uint32 revision) internal pure returns (bytes32) {
        return keccak256(abi.encode(REPORT_TYPE, reportHash, accountsHash, revision));
    }

    /// Binds a statement to this chain and contract.
    function digest(bytes32 statement) internal view returns (bytes32) {
        bytes32 domain =
            keccak256(abi.encode(DOMAIN_TYPE, keccak256("WCN Oracles"), keccak256("1"), block.chainid, address(this)));
        return MessageHashUtils.toTypedDataHash(domain, statement);
    }
}
