// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";
import {Epochs} from "../incentive/Epochs.sol";
import {Governed} from "../incentive/Governed.sol";
import {IStakeWeight} from "../incentive/IStakeWeight.sol";

struct Backer {
    address account;
    uint256 weight;
}

/// The stake weight behind an operator's owner at one time.
struct Backing {
    /// 0 while the owner backs another account.
    uint256 ownWeight;
    bool takesBackers;
    /// In basis points of the backers' part of a reward.
    uint16 commission;
    Backer[] backers;
}

struct Displaced {
    address owner;
    address earlier;
    address later;
}

/// Lets a holder put its stake weight behind an operator's owner. No token moves, and the holder keeps its votes.
///
/// Every change counts from the start of an epoch. In each epoch an account's weight counts for exactly one account:
/// the one that it backs, or else itself. Weight that an account is given is never passed on.
contract Delegation is Governed {
    using Checkpoints for Checkpoints.Trace208;

    /// Weights fall every second and StakeWeight announces no change, so each is read when it is needed.
    uint256 public constant MAX_BACKERS = 32;

    uint256 private constant BPS = 10_000;

    IStakeWeight public stakeWeight;

    /// Whom each holder backs from which epoch on; 0 for nobody.
    mapping(address holder => Checkpoints.Trace208) private backed;

    /// Each owner's commission from which epoch on, plus 1.
    mapping(address owner => Checkpoints.Trace208) private commissions;

    /// The epochs in which an owner's backers changed, and who they were from then on.
    mapping(address owner => Checkpoints.Trace208) private changes;
    mapping(address owner => mapping(uint256 epoch => address[])) private lists;

    /// The holders that lost their place with an owner, as a linked list. The last is the first to get it back.
    mapping(address owner => address) private lastDisplaced;
    mapping(address holder => Displaced) private displaced;

    event CommissionScheduled(address indexed owner, uint48 indexed fromEpoch, uint16 commission);
    event BackingScheduled(address indexed holder, address indexed owner, uint48 indexed fromEpoch);

    error InvalidCommission(uint256 commission);
    error NoBackersTaken(address owner);
    error OutweighedByBackers(uint256 weight, uint256 toExceed);
    error UnchangedState();

    // slither-disable-next-line missing-zero-check
    function initialize(address admin, address pauser, address stakeWeight_) external initializer {
        _initializeRoles(admin);
        _grantRole(PAUSER_ROLE, _nonZero(pauser));
        stakeWeight = IStakeWeight(_nonZero(stakeWeight_));
    }

    /// The first call lets others back the sender. Later ones wait an epoch longer, in which backers can leave.
    function setCommission(uint16 commission) external {
        if (commission > BPS) revert InvalidCommission(commission);
        Checkpoints.Trace208 storage history = commissions[msg.sender];
        uint48 from = _nextEpoch() + (history.length() == 0 ? 0 : 1);
        history.push(from, commission + 1);
        emit CommissionScheduled(msg.sender, from, commission);
    }

    /// Backs `owner` from the next epoch on; the zero address ends that, also during a pause.
    function back(address owner) external {
        uint48 from = _nextEpoch();
        address before = backedIn(msg.sender, from);
        if (awaitedBy(msg.sender) != address(0)) _stopWaiting(msg.sender);
        else if (owner == before) revert UnchangedState();
        if (before != address(0)) {
            _takeOut(before, msg.sender, from);
            _giveBackPlace(before, from);
        }
        if (owner != address(0)) _add(owner, from);
        _record(msg.sender, owner, from);
    }

    /// The owner with which a holder has lost its place, and gets it back when another backer leaves; else 0.
    function awaitedBy(address holder) public view returns (address) {
        return displaced[holder].owner;
    }

    function backedIn(address holder, uint48 epoch) public view returns (address) {
        return address(uint160(backed[holder].upperLookupRecent(epoch)));
    }

    function backingAt(address owner, uint256 time) public view returns (Backing memory backing) {
        uint48 epoch = uint48(Epochs.at(time));
        if (backedIn(owner, epoch) == address(0)) backing.ownWeight = stakeWeight.balanceOfAtTime(owner, time);
        uint208 commission = commissions[owner].upperLookupRecent(epoch);
        if (commission != 0) (backing.takesBackers, backing.commission) = (true, uint16(commission - 1));
        address[] storage list = lists[owner][changes[owner].upperLookupRecent(epoch)];
        backing.backers = new Backer[](list.length);
        for (uint256 i = 0; i < list.length; i++) {
            backing.backers[i] = Backer(list[i], stakeWeight.balanceOfAtTime(list[i], time));
        }
    }

    /// The owner's weight and that of its backers.
    function weightAt(address owner, uint256 time) external view returns (uint256 weight) {
        Backing memory backing = backingAt(owner, time);
        weight = backing.ownWeight;
        for (uint256 i = 0; i < backing.backers.length; i++) {
            weight += backing.backers[i].weight;
        }
    }

    /// In a full list the sender takes the place of the lightest backer, so that dust cannot keep real stake out.
    function _add(address owner, uint48 from) private whenNotPaused {
        if (owner == msg.sender) revert InvalidAddress(owner);
        Backing memory backing = backingAt(owner, Epochs.start(from));
        if (!backing.takesBackers) revert NoBackersTaken(owner);
        Backer memory lightest = Backer(address(0), 0);
        if (backing.backers.length == MAX_BACKERS) {
            lightest = backing.backers[0];
            for (uint256 i = 1; i < MAX_BACKERS; i++) {
                if (backing.backers[i].weight < lightest.weight) lightest = backing.backers[i];
            }
        }
        uint256 weight = stakeWeight.balanceOfAtTime(msg.sender, Epochs.start(from));
        if (weight <= lightest.weight) revert OutweighedByBackers(weight, lightest.weight);

        if (lightest.account != address(0)) {
            _takeOut(owner, lightest.account, from);
            _record(lightest.account, address(0), from);
            _wait(lightest.account, owner);
        }
        _listFrom(owner, from).push(msg.sender);
    }

    function _giveBackPlace(address owner, uint48 from) private {
        address holder = lastDisplaced[owner];
        if (holder == address(0)) return;
        _stopWaiting(holder);
        _listFrom(owner, from).push(holder);
        _record(holder, owner, from);
    }

    function _wait(address holder, address owner) private {
        address earlier = lastDisplaced[owner];
        displaced[holder] = Displaced(owner, earlier, address(0));
        if (earlier != address(0)) displaced[earlier].later = holder;
        lastDisplaced[owner] = holder;
    }

    function _stopWaiting(address holder) private {
        Displaced memory entry = displaced[holder];
        delete displaced[holder];
        if (entry.earlier != address(0)) displaced[entry.earlier].later = entry.later;
        if (entry.later != address(0)) displaced[entry.later].earlier = entry.earlier;
        else lastDisplaced[entry.owner] = entry.earlier;
    }

    function _takeOut(address owner, address holder, uint48 from) private {
        address[] storage list = _listFrom(owner, from);
        uint256 index = 0;
        while (list[index] != holder) index++;
        list[index] = list[list.length - 1];
        list.pop();
    }

    function _record(address holder, address owner, uint48 from) private {
        backed[holder].push(from, uint160(owner));
        emit BackingScheduled(holder, owner, from);
    }

    /// The list that may be changed: those of earlier epochs stay as they are.
    function _listFrom(address owner, uint48 from) private returns (address[] storage) {
        uint208 newest = changes[owner].latest();
        if (newest != from) {
            lists[owner][from] = lists[owner][newest];
            changes[owner].push(from, from);
        }
        return lists[owner][from];
    }

    function _nextEpoch() private view returns (uint48) {
        return uint48(Epochs.at(block.timestamp) + 1);
    }
}
