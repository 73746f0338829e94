// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// What failed audits cost. A zero turns a step off.
struct PenaltyRules {
    /// The score falls by this multiple of the share of failed audits.
    uint16 scoreFactor;
    /// From this share on, in basis points, the epoch pays nothing.
    uint16 withholdAt;
    /// So many withheld epochs in a row suspend the operator.
    uint16 suspendAfter;
}

/// One operator's epoch, as far as audits decide it.
struct Penalty {
    /// The share of failed audits, in basis points.
    uint16 failedAudits;
    bool isContested;
    bool isPardoned;
}

/// The formulas of penalties.
library Penalties {
    uint256 internal constant BPS = 10_000;
    uint256 private constant MAX_SCORE_FACTOR = 100;
    uint256 private constant MAX_SUSPEND_AFTER = 12;

    function isValid(PenaltyRules memory rules) internal pure returns (bool) {
        return rules.scoreFactor <= MAX_SCORE_FACTOR && rules.withholdAt <= BPS
            && rules.suspendAfter <= MAX_SUSPEND_AFTER && (rules.suspendAfter == 0 || rules.withholdAt != 0);
    }

    function withholds(PenaltyRules memory rules, Penalty memory penalty) internal pure returns (bool) {
        return !penalty.isPardoned && rules.withholdAt != 0 && penalty.failedAudits >= rules.withholdAt;
    }

    /// The share of its score that an operator loses, in basis points.
    function loss(PenaltyRules memory rules, Penalty memory penalty) internal pure returns (uint256) {
        if (penalty.isPardoned) return 0;
        return withholds(rules, penalty) ? BPS : Math.min(BPS, uint256(rules.scoreFactor) * penalty.failedAudits);
    }

    function pack(PenaltyRules memory rules) internal pure returns (uint208) {
        return (uint208(rules.suspendAfter) << 32) | (uint208(rules.withholdAt) << 16) | rules.scoreFactor;
    }

    function unpack(uint208 word) internal pure returns (PenaltyRules memory) {
        return PenaltyRules(uint16(word), uint16(word >> 16), uint16(word >> 32));
    }
}
