// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {BitMaps} from "@openzeppelin/contracts/utils/structs/BitMaps.sol";
import {Backing, Delegation} from "../open/Delegation.sol";
import {Enrolment} from "../open/Enrolment.sol";
import {Epochs} from "./Epochs.sol";
import {Governed} from "./Governed.sol";
import {IStakeWeight} from "./IStakeWeight.sol";
import {Parameters, PerformanceManager} from "./PerformanceManager.sol";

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
///
/// In an open network the weight of an owner's backers counts too, and each claim pays them their parts.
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

    /// The zero address unless the network is open.
    Enrolment public admission;

    event PerformanceRewardClaimed(
        uint64 indexed id, uint64 indexed epoch, address indexed owner, address recipient, uint16 score, uint256 amount
    );
    event BackerPaid(uint64 indexed id, uint64 indexed epoch, address indexed backer, address recipient, uint256 amount);
    event AdmissionSet(address admission);
    event PaymentRecorded(uint64 indexed id, uint64 indexed epoch, address indexed owner, uint256 amount);
    event RecipientSet(address indexed owner, address recipient);
    event RewardsFunded(address indexed from, uint256 amount);
    event EmergencyWithdraw(address indexed to, uint256 amount);

    error AlreadyClaimed(uint256 id, uint256 epoch);
    error EpochNotFinalized(uint256 epoch, uint256 claimableAt);
    error InsufficientRewardBalance(uint256 balance, uint256 needed);
    error InsufficientStakeWeight(uint256 weight, uint256 needed);
    error NoReport(uint256 epoch);
    error NotBacker(address caller, uint256 epoch);
    error NothingToClaim(uint256 id, uint256 epoch);
    error NotOperator(address caller, uint256 epoch);
    error RewardsPaused();
    error TooManyEpochs(uint256 count);
    error UnchangedState();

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
        return _claim(msg.sender, epoch);
    }

    /// Pays all of these epochs, or none.
    function claimMany(uint64[] calldata epochs) external returns (uint256 total) {
        if (epochs.length > MAX_EPOCHS_PER_CALL) revert TooManyEpochs(epochs.length);
        for (uint256 i = 0; i < epochs.length; i++) {
            total += claim(epochs[i]);
        }
    }

    /// Lets a backer claim for the owner that it backed in these epochs. Everybody gets the same as by `claimMany`.
    function claimAsBacker(uint64[] calldata epochs) external {
        if (epochs.length > MAX_EPOCHS_PER_CALL) revert TooManyEpochs(epochs.length);
        for (uint256 i = 0; i < epochs.length; i++) {
            address owner = _isOpen() ? _delegation().backedIn(msg.sender, SafeCast.toUint48(epochs[i])) : address(0);
            if (owner == address(0)) revert NotBacker(msg.sender, epochs[i]);
            _claim(owner, epochs[i]);
        }
    }

    /// Opens the network, once: another contract would have another past, and so price epochs anew.
    function setAdmission(address admission_) external onlyRole(DEFAULT_ADMIN_ROLE) {
        if (_isOpen()) revert UnchangedState();
        admission = Enrolment(_nonZero(admission_));
        emit AdmissionSet(admission_);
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
        // A candidate is registered, but earns nothing before it has shards.
        if (_isOpen() && admission.joinedAt(c.operatorId) > start) c.operatorId = 0;
        c.isPaid = paid[epoch].get(c.operatorId);
        c.stakeWeight = _isOpen() ? _delegation().weightAt(account, start) : stakeWeight.balanceOfAtTime(account, start);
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

    function _claim(address owner, uint64 epoch) private returns (uint256 amount) {
        if (paused) revert RewardsPaused();
        Claim memory c = claimOf(owner, epoch);
        amount = _due(c, owner, epoch);
        uint256 balance = token.balanceOf(address(this));
        if (balance < amount) revert InsufficientRewardBalance(balance, amount);

        // Marked before the token is called, so a token that calls back finds the epoch paid.
        paid[epoch].set(c.operatorId);
        uint256 rest = _isOpen() ? amount - _payBackers(c, owner, epoch, amount) : amount;
        token.safeTransfer(_recipientOf(owner), rest);
        emit PerformanceRewardClaimed(c.operatorId, epoch, owner, _recipientOf(owner), c.score, rest);
    }

    /// Each backer gets its share of the weight, less the commission, rounded down. Returns the sum.
    function _payBackers(Claim memory c, address owner, uint64 epoch, uint256 amount) private returns (uint256 sum) {
        Backing memory backing = _delegation().backingAt(owner, Epochs.start(epoch));
        for (uint256 i = 0; i < backing.backers.length; i++) {
            uint256 weight = backing.backers[i].weight;
            uint256 part = weight == 0 ? 0 : Math.mulDiv(amount * (BPS - backing.commission), weight, c.stakeWeight * BPS);
            if (part == 0) continue;
            address backer = backing.backers[i].account;
            sum += part;
            token.safeTransfer(_recipientOf(backer), part);
            emit BackerPaid(c.operatorId, epoch, backer, _recipientOf(backer), part);
        }
    }

    function _recipientOf(address account) private view returns (address) {
        return recipient[account] == address(0) ? account : recipient[account];
    }

    function _isOpen() private view returns (bool) {
        return address(admission) != address(0);
    }

    function _delegation() private view returns (Delegation) {
        return admission.delegation();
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
