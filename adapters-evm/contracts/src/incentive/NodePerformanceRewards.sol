// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.26;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {BitMaps} from "@openzeppelin/contracts/utils/structs/BitMaps.sol";
import {Epochs} from "./Epochs.sol";
import {Governed} from "./Governed.sol";
import {Parameters, PerformanceManager} from "./PerformanceManager.sol";

/// All that rewards need of StakeWeight, ours or the one on OP Mainnet.
interface IStakeWeight {
    function balanceOfAtTime(address account, uint256 time) external view returns (uint256);
}

/// The facts that decide a claim. The operator and the stake weight are the account's at the epoch's start.
struct Claim {
    uint256 claimableAt;
    uint64 operatorId;
    bool isPaid;
    uint256 stakeWeight;
    uint16 score;
    Parameters parameters;
}

/// Pays each operator once per epoch: the maximum reward times its score, if its owner had enough stake. Claims never
/// expire, and nothing is ever taken from a stake. Tools find all other contracts through this one.
contract NodePerformanceRewards is Governed {
    using BitMaps for BitMaps.BitMap;
    using SafeERC20 for IERC20;

    uint256 private constant BPS = 10_000;
    uint256 private constant MAX_EPOCHS_PER_CALL = 52;

    IERC20 public token;
    IStakeWeight public stakeWeight;
    PerformanceManager public manager;

    /// Pays the rewards of staking; named here for tools only.
    address public distributor;

    /// Where an owner's rewards go, if not to itself.
    mapping(address owner => address) public recipient;
    mapping(uint64 epoch => BitMaps.BitMap) private paid;

    /// The payments that were made outside this contract.
    mapping(uint64 epoch => BitMaps.BitMap) private paidByHand;

    event PerformanceRewardClaimed(
        uint64 indexed id, uint64 indexed epoch, address indexed owner, address recipient, uint16 score, uint256 amount
    );
    event PaymentRecorded(uint64 indexed id, uint64 indexed epoch, address indexed owner, uint256 amount);
    event RecipientSet(address indexed owner, address recipient);
    event RewardsFunded(address indexed from, uint256 amount);
    event EmergencyWithdraw(address indexed to, uint256 amount);

    error AlreadyClaimed(uint256 id, uint256 epoch);
    error EpochNotFinalized(uint256 epoch, uint256 claimableAt);
    error InsufficientRewardBalance(uint256 balance, uint256 needed);
    error InsufficientStakeWeight(uint256 weight, uint256 needed);
    error NoReport(uint256 epoch);
    error NothingToClaim(uint256 id, uint256 epoch);
    error NotOperator(address caller, uint256 epoch);
    error RewardsPaused();
    error TooManyEpochs(uint256 count);

    // slither-disable-next-line missing-zero-check
    function initialize(address admin, address token_, address stakeWeight_, address distributor_, address manager_)
        external
        initializer
    {
        _initializeRoles(admin);
        token = IERC20(_nonZero(token_));
        stakeWeight = IStakeWeight(_nonZero(stakeWeight_));
        distributor = _nonZero(distributor_);
        manager = PerformanceManager(_nonZero(manager_));
    }

    function claim(uint64 epoch) public returns (uint256 amount) {
        if (paused) revert RewardsPaused();
        Claim memory c = claimOf(msg.sender, epoch);
        amount = _due(c, msg.sender, epoch);
        uint256 balance = token.balanceOf(address(this));
        if (balance < amount) revert InsufficientRewardBalance(balance, amount);

        // Marked before the token is called, so a token that calls back finds the epoch paid.
        paid[epoch].set(c.operatorId);
        address to = recipient[msg.sender] == address(0) ? msg.sender : recipient[msg.sender];
        token.safeTransfer(to, amount);
        emit PerformanceRewardClaimed(c.operatorId, epoch, msg.sender, to, c.score, amount);
    }

    /// Pays all of these epochs, or none.
    function claimMany(uint64[] calldata epochs) external returns (uint256 total) {
        if (epochs.length > MAX_EPOCHS_PER_CALL) revert TooManyEpochs(epochs.length);
        for (uint256 i = 0; i < epochs.length; i++) {
            total += claim(epochs[i]);
        }
    }

    /// Marks rewards that are due as paid, without moving tokens: the admin pays them by hand. Works during a pause.
    function recordPayments(uint64 epoch, address[] calldata owners) external onlyRole(DEFAULT_ADMIN_ROLE) {
        for (uint256 i = 0; i < owners.length; i++) {
            Claim memory c = claimOf(owners[i], epoch);
            uint256 amount = _due(c, owners[i], epoch);
            paid[epoch].set(c.operatorId);
            paidByHand[epoch].set(c.operatorId);
            emit PaymentRecorded(c.operatorId, epoch, owners[i], amount);
        }
    }

    /// The zero address sends rewards to the owner again.
    function setRecipient(address to) external {
        recipient[msg.sender] = to;
        emit RecipientSet(msg.sender, to);
    }

    function fund(uint256 amount) external {
        token.safeTransferFrom(msg.sender, address(this), amount);
        emit RewardsFunded(msg.sender, amount);
    }

    function emergencyWithdraw(address to, uint256 amount) external onlyRole(DEFAULT_ADMIN_ROLE) {
        token.safeTransfer(_nonZero(to), amount);
        emit EmergencyWithdraw(to, amount);
    }

    function isPaidByHand(uint64 epoch, uint64 id) external view returns (bool) {
        return paidByHand[epoch].get(id);
    }

    function claimOf(address account, uint64 epoch) public view returns (Claim memory c) {
        uint256 start = Epochs.start(epoch);
        c.claimableAt = manager.claimableAt(epoch);
        c.operatorId = manager.registry().operatorAt(account, SafeCast.toUint48(start));
        c.isPaid = paid[epoch].get(c.operatorId);
        c.stakeWeight = stakeWeight.balanceOfAtTime(account, start);
        c.score = manager.scoreOf(epoch, c.operatorId);
        c.parameters = manager.parametersOf(epoch);
    }

    /// The claims of `count` epochs in a row.
    function claimsOf(address account, uint64 firstEpoch, uint64 count) external view returns (Claim[] memory claims) {
        if (count > MAX_EPOCHS_PER_CALL) revert TooManyEpochs(count);
        claims = new Claim[](count);
        for (uint64 i = 0; i < count; i++) {
            claims[i] = claimOf(account, firstEpoch + i);
        }
    }

    function reward(uint256 maxReward, uint256 score) public pure returns (uint256) {
        return maxReward * score / BPS;
    }

    /// What the claim pays now; reverts with the reason if that is nothing.
    function _due(Claim memory c, address owner, uint64 epoch) private view returns (uint256 amount) {
        if (c.claimableAt == 0) revert NoReport(epoch);
        if (block.timestamp < c.claimableAt) revert EpochNotFinalized(epoch, c.claimableAt);
        if (c.operatorId == 0) revert NotOperator(owner, epoch);
        if (c.isPaid) revert AlreadyClaimed(c.operatorId, epoch);
        if (c.stakeWeight < c.parameters.minStakeWeight) {
            revert InsufficientStakeWeight(c.stakeWeight, c.parameters.minStakeWeight);
        }
        amount = reward(c.parameters.maxReward, c.score);
        if (amount == 0) revert NothingToClaim(c.operatorId, epoch);
    }
}
