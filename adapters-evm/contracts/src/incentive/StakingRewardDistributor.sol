// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Epochs} from "./Epochs.sol";
import {Governed} from "./Governed.sol";
import {StakeWeight} from "./StakeWeight.sol";

/// Shares each week's tokens among stakers by their weight at the week's start, on networks that do not use the
/// distributor of OP Mainnet. Tools call both in the same way. What rounding leaves stays in the contract.
contract StakingRewardDistributor is Governed {
    using SafeERC20 for IERC20;

    bytes32 public constant REWARD_MANAGER_ROLE = keccak256("REWARD_MANAGER_ROLE");

    uint256 private constant MAX_WEEKS_PER_CLAIM = 52;

    IERC20 private token;
    StakeWeight private stakeWeight;
    address public emergencyReturn;
    bool public isKilled;

    /// The start of the first week.
    uint256 public startWeekCursor;
    mapping(uint256 week => uint256) public tokensPerWeek;

    /// The start of the first week that the staker was not paid for; 0 before its first claim.
    mapping(address staker => uint256) public weekCursorOf;
    mapping(address staker => address) public recipient;

    event RewardInjected(uint256 indexed week, uint256 amount);
    event StakingRewardsClaimed(address indexed staker, address indexed recipient, uint256 amount, uint256 nextWeek);
    event RecipientUpdated(address indexed staker, address indexed oldRecipient, address indexed newRecipient);
    event Killed();

    error ContractKilled();
    error InvalidTimestamp();
    error UnauthorizedClaimer();

    modifier whenLive() {
        if (isKilled) revert ContractKilled();
        _;
    }

    // slither-disable-next-line missing-zero-check
    function initialize(address admin, address stakeWeight_) external initializer {
        _initializeRoles(admin);
        _grantRole(REWARD_MANAGER_ROLE, admin);
        stakeWeight = StakeWeight(_nonZero(stakeWeight_));
        token = stakeWeight.token();
        emergencyReturn = admin;
        startWeekCursor = Epochs.floorToWeek(block.timestamp);
    }

    /// Adds to the tokens of the week that holds `time`. Whoever has claimed that week already gets no part of them.
    function injectReward(uint256 time, uint256 amount) external onlyRole(REWARD_MANAGER_ROLE) whenLive whenNotPaused {
        uint256 week = Epochs.floorToWeek(time);
        if (week < startWeekCursor) revert InvalidTimestamp();
        tokensPerWeek[week] += amount;
        token.safeTransferFrom(msg.sender, address(this), amount);
        emit RewardInjected(week, amount);
    }

    /// Pays the weeks that have ended, at most 52 of them.
    function claim(address staker) external whenLive whenNotPaused returns (uint256 amount) {
        if (msg.sender != staker && msg.sender != recipient[staker]) revert UnauthorizedClaimer();
        uint256 firstLockedAt = stakeWeight.firstLockedAt(staker);
        if (firstLockedAt == 0) return 0;

        uint256 firstWeek = Math.max(startWeekCursor, Epochs.floorToWeek(firstLockedAt + 1 weeks - 1));
        uint256 week = Math.max(firstWeek, weekCursorOf[staker]);
        uint256 limit = Math.min(Epochs.floorToWeek(block.timestamp), week + MAX_WEEKS_PER_CLAIM * 1 weeks);
        for (; week < limit; week += 1 weeks) {
            uint256 weight = tokensPerWeek[week] == 0 ? 0 : stakeWeight.balanceOfAtTime(staker, week);
            if (weight != 0) amount += Math.mulDiv(weight, tokensPerWeek[week], totalSupplyAt(week));
        }
        weekCursorOf[staker] = week;

        address to = recipient[staker] == address(0) ? staker : recipient[staker];
        if (amount != 0) token.safeTransfer(to, amount);
        emit StakingRewardsClaimed(staker, to, amount, week);
    }

    /// The zero address sends rewards to the staker again.
    function setRecipient(address to) external {
        emit RecipientUpdated(msg.sender, recipient[msg.sender], to);
        recipient[msg.sender] = to;
    }

    /// Ends all claims for good, and returns the balance.
    function kill() external onlyRole(DEFAULT_ADMIN_ROLE) {
        isKilled = true;
        token.safeTransfer(emergencyReturn, token.balanceOf(address(this)));
        emit Killed();
    }

    function totalSupplyAt(uint256 week) public view returns (uint256) {
        return stakeWeight.totalSupplyAtTime(week);
    }

    /// The published emission curve, as advice to whoever funds: the yearly yield in 10^-18 percent, and the tokens of
    /// one week. The yield is that of a lock of one year, whose tokens are about four times its weight.
    // slither-disable-next-line divide-before-multiply
    function emission(uint256 totalWeight) external pure returns (uint256 yearlyYield, uint256 weeklyTokens) {
        yearlyYield = Math.saturatingSub(12.0808 ether, (totalWeight / 1_000_000) * 0.06464 ether / 1 ether);
        weeklyTokens = totalWeight * 4 * yearlyYield / (1 ether * 100 * 52);
    }

    /// On OP Mainnet a separate contract names the others, through the next two functions. Here it is this one.
    function config() external view returns (address) {
        return address(this);
    }

    function getStakeWeight() external view returns (address) {
        return address(stakeWeight);
    }

    function getL2wct() external view returns (address) {
        return address(token);
    }

    function _handOver(address from, address to) internal override {
        super._handOver(from, to);
        _moveRole(REWARD_MANAGER_ROLE, from, to);
        if (emergencyReturn == from) emergencyReturn = to;
    }
}
