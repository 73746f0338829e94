// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {Epochs} from "./Epochs.sol";
import {Governed} from "./Governed.sol";
import {Lock, WeightHistory} from "./WeightHistory.sol";

/// Locks tokens for weight, on networks that do not use the StakeWeight of OP Mainnet. The functions that both have
/// give the same weights and errors. An account has one lock, and its tokens can only ever go back to it.
contract StakeWeight is Governed {
    using SafeERC20 for IERC20;
    using WeightHistory for WeightHistory.History;

    /// Locks tokens that stay in a vesting contract.
    bytes32 public constant LOCKED_TOKEN_STAKER_ROLE = keccak256("LOCKED_TOKEN_STAKER_ROLE");

    IERC20 public token;

    /// How far ahead a lock may end, in seconds.
    uint256 public maxLock;

    /// The tokens in all locks.
    uint256 public supply;
    WeightHistory.History private history;

    /// The part of a lock that has weight, but was never transferred here.
    mapping(address account => uint256) private vesting;

    /// The account's lock after any change; all zeros once it is withdrawn.
    event LockUpdated(address indexed account, uint256 amount, uint256 end, uint256 permanentWeeks);
    event Supply(uint256 previousSupply, uint256 newSupply);
    event MaxLockUpdated(uint256 previousMaxLock, uint256 newMaxLock);

    error AlreadyCreatedLock();
    error AlreadyPermanent();
    error DurationTooShort(uint256 duration, uint256 timeLeft);
    error ExpiredLock(uint256 time, uint256 end);
    error InvalidAmount(uint256 amount);
    error InvalidDuration(uint256 duration);
    error InvalidMaxLock(uint256 maxLock);
    error InvalidUnlockTime(uint256 end);
    error LockMaxDurationExceeded(uint256 end, uint256 latestEnd);
    error LockStillActive(uint256 end);
    error LockTimeNotIncreased(uint256 end, uint256 newEnd);
    error NonExistentLock();
    error NotPermanent();

    function initialize(address admin, address token_) external initializer {
        _initializeRoles(admin);
        token = IERC20(_nonZero(token_));
        maxLock = 105 weeks - 1;
    }

    /// Locks until the last start of a week up to `unlockTime`.
    function createLock(uint256 amount, uint256 unlockTime) external whenNotPaused {
        _update(amount, _firstEnd(msg.sender, amount, unlockTime), 0);
    }

    /// Gives weight to an account's vesting tokens. None of them move, now or when the lock ends.
    function createLockFor(address account, uint256 amount, uint256 unlockTime)
        external
        whenNotPaused
        onlyRole(LOCKED_TOKEN_STAKER_ROLE)
    {
        uint256 end = _firstEnd(account, amount, unlockTime);
        vesting[account] = amount;
        _record(account, Lock(_lockAmount(amount), uint48(end), 0), supply + amount);
    }

    /// Locks with the constant weight of `duration` seconds, until `triggerUnlock` starts the countdown.
    function createPermanentLock(uint256 amount, uint256 duration) external whenNotPaused {
        uint8 permanentWeeks = _permanentWeeks(duration);
        if (_lock(msg.sender).amount != 0) revert AlreadyCreatedLock();
        _checkAmount(amount);
        _update(amount, 0, permanentWeeks);
    }

    function increaseLockAmount(uint256 amount) external whenNotPaused {
        if (_lock(msg.sender).permanentWeeks != 0) revert AlreadyPermanent();
        _checkAmount(amount);
        _update(amount, _decayingLock().end, 0);
    }

    function increaseUnlockTime(uint256 unlockTime) external whenNotPaused {
        _update(0, _laterEnd(_decayingLock(), unlockTime), 0);
    }

    /// Adds tokens and time at once.
    function updateLock(uint256 amount, uint256 unlockTime) external whenNotPaused {
        Lock memory lock = _decayingLock();
        _checkAmount(amount);
        _update(amount, _laterEnd(lock, unlockTime), 0);
    }

    /// Adds tokens, duration or both.
    function updatePermanentLock(uint256 amount, uint256 duration) external whenNotPaused {
        uint8 oldWeeks = _permanentLock().permanentWeeks;
        uint8 newWeeks = _permanentWeeks(duration);
        if (newWeeks < oldWeeks) revert InvalidDuration(duration);
        if (newWeeks == oldWeeks) _checkAmount(amount);
        _update(amount, 0, newWeeks);
    }

    function convertToPermanent(uint256 duration) external whenNotPaused {
        uint256 timeLeft = _decayingLock().end - block.timestamp;
        uint8 permanentWeeks = _permanentWeeks(duration);
        if (duration < timeLeft) revert DurationTooShort(duration, timeLeft);
        _update(0, 0, permanentWeeks);
    }

    function triggerUnlock() external whenNotPaused {
        uint256 duration = uint256(_permanentLock().permanentWeeks) * 1 weeks;
        _update(0, Epochs.floorToWeek(block.timestamp + duration), 0);
    }

    function withdrawAll() external whenNotPaused {
        Lock memory lock = _existingLock(msg.sender);
        if (lock.permanentWeeks != 0) revert LockStillActive(type(uint256).max);
        if (lock.end > block.timestamp) revert LockStillActive(lock.end);
        _release(msg.sender, lock.amount);
    }

    /// Ends a lock early. The tokens go to the account that locked them.
    function forceWithdrawAll(address account) external onlyRole(DEFAULT_ADMIN_ROLE) {
        _release(account, _existingLock(account).amount);
    }

    function setMaxLock(uint256 newMaxLock) external onlyRole(DEFAULT_ADMIN_ROLE) {
        if (newMaxLock < maxLock || newMaxLock > WeightHistory.FULL_WEIGHT_SECONDS) revert InvalidMaxLock(newMaxLock);
        emit MaxLockUpdated(maxLock, newMaxLock);
        maxLock = newMaxLock;
    }

    /// The answer has the shape of OP Mainnet's, where vesting tokens count without being transferred.
    function locks(address account) external view returns (int128 amount, uint256 end, uint256 transferredAmount) {
        Lock memory lock = _lock(account);
        return (int128(lock.amount), lock.end, lock.amount - vesting[account]);
    }

    function permanentBaseWeeks(address account) external view returns (uint256) {
        return _lock(account).permanentWeeks;
    }

    function firstLockedAt(address account) external view returns (uint256) {
        return history.firstLockedAt(account);
    }

    function balanceOf(address account) external view returns (uint256) {
        return balanceOfAtTime(account, block.timestamp);
    }

    function balanceOfAtTime(address account, uint256 time) public view returns (uint256) {
        return WeightHistory.weightOf(history.lockAt(account, time), time);
    }

    /// The weight of all accounts.
    function totalSupply() external view returns (uint256) {
        return history.totalWeightAt(block.timestamp);
    }

    function totalSupplyAtTime(uint256 time) external view returns (uint256) {
        return history.totalWeightAt(time);
    }

    function _update(uint256 added, uint256 end, uint8 permanentWeeks) private {
        uint128 amount = _lockAmount(_lock(msg.sender).amount + added);
        _record(msg.sender, Lock(amount, uint48(end), permanentWeeks), supply + added);
        if (added != 0) token.safeTransferFrom(msg.sender, address(this), added);
    }

    function _release(address account, uint256 amount) private {
        uint256 transferred = amount - vesting[account];
        delete vesting[account];
        _record(account, Lock(0, 0, 0), supply - amount);
        token.safeTransfer(account, transferred);
    }

    function _record(address account, Lock memory lock, uint256 newSupply) private {
        history.record(account, lock);
        emit LockUpdated(account, lock.amount, lock.end, lock.permanentWeeks);
        emit Supply(supply, newSupply);
        supply = newSupply;
    }

    function _lock(address account) private view returns (Lock memory) {
        return history.lockAt(account, block.timestamp);
    }

    function _existingLock(address account) private view returns (Lock memory lock) {
        lock = _lock(account);
        if (lock.amount == 0) revert NonExistentLock();
    }

    function _decayingLock() private view returns (Lock memory lock) {
        lock = _existingLock(msg.sender);
        if (lock.permanentWeeks != 0) revert AlreadyPermanent();
        if (lock.end <= block.timestamp) revert ExpiredLock(block.timestamp, lock.end);
    }

    function _permanentLock() private view returns (Lock memory lock) {
        lock = _existingLock(msg.sender);
        if (lock.permanentWeeks == 0) revert NotPermanent();
    }

    function _firstEnd(address account, uint256 amount, uint256 unlockTime) private view returns (uint256 end) {
        end = Epochs.floorToWeek(unlockTime);
        _checkAmount(amount);
        if (_lock(account).amount != 0) revert AlreadyCreatedLock();
        if (end <= block.timestamp) revert InvalidUnlockTime(end);
        if (end > block.timestamp + maxLock) revert LockMaxDurationExceeded(end, block.timestamp + maxLock);
    }

    function _laterEnd(Lock memory lock, uint256 unlockTime) private view returns (uint256 end) {
        end = Epochs.floorToWeek(unlockTime);
        uint256 latestEnd = Epochs.floorToWeek(block.timestamp + maxLock);
        if (end <= lock.end) revert LockTimeNotIncreased(lock.end, end);
        if (end > latestEnd) revert LockMaxDurationExceeded(end, latestEnd);
    }

    /// `locks` answers with an int128.
    function _lockAmount(uint256 amount) private pure returns (uint128) {
        return uint128(SafeCast.toInt128(SafeCast.toInt256(amount)));
    }

    function _checkAmount(uint256 amount) private pure {
        if (amount == 0) revert InvalidAmount(amount);
    }

    function _permanentWeeks(uint256 duration) private pure returns (uint8) {
        uint256 n = duration / 1 weeks;
        bool isOffered = n == 4 || n == 8 || n == 12 || n == 26 || n == 52 || n == 78 || n == 104;
        if (!isOffered || duration % 1 weeks != 0) revert InvalidDuration(duration);
        return uint8(n);
    }
}
