// SPDX-License-Identifier: UNLICENSED
pragma solidity 0.8.37;

import {EIP712Upgradeable} from "@openzeppelin/contracts-upgradeable/utils/cryptography/EIP712Upgradeable.sol";
import {SignatureChecker} from "@openzeppelin/contracts/utils/cryptography/SignatureChecker.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";
import {Ed25519} from "./Ed25519.sol";
import {Epochs} from "./Epochs.sol";
import {Governed} from "./Governed.sol";

/// An operator's two identities, its Ed25519 key and the account that stakes and is paid, and its ID in the cluster.
struct Operator {
    address clusterAddress;
    uint48 registeredAt;
    uint48 removedAt;
    address owner;
    uint64 nonce;
    bytes32 networkKey;
}

/// Who can earn performance rewards. An operator keeps its ID, from 1 on, through every change of key and owner.
///
/// Keys and accounts sign the same EIP-712 digest. A network key may lie on a server, where it can be stolen, so its
/// signature alone changes nothing: the owner or a registry manager must also send the call.
contract OperatorRegistry is Governed, EIP712Upgradeable {
    using Checkpoints for Checkpoints.Trace208;

    bytes32 public constant REGISTRY_MANAGER_ROLE = keccak256("REGISTRY_MANAGER_ROLE");

    /// As many as the cluster has slots, and as one report holds.
    uint256 private constant MAX_OPERATORS = 256;

    bytes32 private constant REGISTER_TYPE =
        keccak256("RegisterOperator(bytes32 networkKey,address owner,uint256 deadline)");
    bytes32 private constant ROTATE_TYPE =
        keccak256("RotateKey(uint64 operatorId,bytes32 currentKey,bytes32 newKey,uint256 nonce,uint256 deadline)");
    bytes32 private constant TRANSFER_TYPE = keccak256(
        "TransferOperator(uint64 operatorId,bytes32 networkKey,address currentOwner,address newOwner,uint256 nonce,uint256 deadline)"
    );

    enum KeyState {
        Unused,
        InUse,
        Retired
    }

    uint64 public lastId;
    uint16 public activeCount;
    uint16 public maxOperators;
    mapping(uint64 id => Operator) private records;
    mapping(bytes32 key => KeyState) public keyState;
    mapping(address clusterAddress => uint64 id) public idOfClusterAddress;

    /// Which operator each account owned from which time on; 0 for none.
    mapping(address owner => Checkpoints.Trace208) private holdings;

    /// The same the other way around.
    mapping(uint64 id => Checkpoints.Trace208) private owners;

    event OperatorRegistered(uint64 indexed id, address indexed owner, address clusterAddress, bytes32 key);
    event OperatorRemoved(uint64 indexed id);
    event KeyRotated(uint64 indexed id, bytes32 oldKey, bytes32 newKey, uint64 nonce);
    event OperatorTransferred(uint64 indexed id, address indexed from, address indexed to, uint64 nonce);
    event MaxOperatorsUpdated(uint16 maxOperators);

    error ClusterAddressAlreadyRegistered(address clusterAddress);
    error InvalidCurrentKeySignature();
    error InvalidKey();
    error InvalidNewKeySignature();
    error InvalidOperatorSignature();
    error InvalidOwnerSignature();
    error InvalidSignature();
    error KeyAlreadyUsed();
    error KeyRetired();
    error NotOwnerOrManager(address caller);
    error OwnerAlreadyRegistered(address owner);
    error RegistryFull(uint256 maxOperators);
    error SameKey();
    error SameOwner();
    error SignatureExpired(uint256 deadline);
    error TooManyOperators(uint256 count);
    error UnchangedState();
    error UnknownOperator(uint256 id);

    function initialize(address admin) external initializer {
        _initializeRoles(admin);
        __EIP712_init("WCN Operator Registry", "1");
        _grantRole(REGISTRY_MANAGER_ROLE, admin);
        maxOperators = uint16(MAX_OPERATORS);
    }

    /// Adds an operator, which earns from the next start of an epoch on. The signature proves possession of the key.
    function register(address clusterAddress, address owner, bytes32 key, bytes calldata signature, uint256 deadline)
        external
        whenNotPaused
        onlyRole(REGISTRY_MANAGER_ROLE)
        returns (uint64 id)
    {
        _checkDeadline(deadline);
        _takeKey(key);
        id = ++lastId;
        _giveTo(owner, id);
        if (idOfClusterAddress[_nonZero(clusterAddress)] != 0) revert ClusterAddressAlreadyRegistered(clusterAddress);
        if (++activeCount > maxOperators) revert RegistryFull(maxOperators);
        bytes32 digest = _digest(abi.encode(REGISTER_TYPE, key, owner, deadline));
        if (!Ed25519.verify(key, digest, signature)) revert InvalidSignature();

        idOfClusterAddress[clusterAddress] = id;
        records[id] = Operator(clusterAddress, uint48(block.timestamp), 0, owner, 0, key);
        emit OperatorRegistered(id, owner, clusterAddress, key);
    }

    /// Replaces the key; both keys sign. The old one can never be used again.
    function rotateKey(
        uint64 id,
        bytes32 newKey,
        bytes calldata currentKeySignature,
        bytes calldata newKeySignature,
        uint256 deadline
    ) external whenNotPaused {
        Operator storage operator = _controlled(id);
        bytes32 oldKey = operator.networkKey;
        _checkDeadline(deadline);
        if (newKey == oldKey) revert SameKey();
        _takeKey(newKey);
        bytes32 digest = _digest(abi.encode(ROTATE_TYPE, id, oldKey, newKey, operator.nonce, deadline));
        if (!Ed25519.verify(oldKey, digest, currentKeySignature)) revert InvalidCurrentKeySignature();
        if (!Ed25519.verify(newKey, digest, newKeySignature)) revert InvalidNewKeySignature();

        keyState[oldKey] = KeyState.Retired;
        operator.networkKey = newKey;
        emit KeyRotated(id, oldKey, newKey, operator.nonce++);
    }

    /// Changes the owner; the key and the new owner (an account or an ERC-1271 contract) sign. An epoch's reward
    /// belongs to whoever owned the operator at its start.
    function transferOperator(
        uint64 id,
        address newOwner,
        bytes calldata keySignature,
        bytes calldata newOwnerSignature,
        uint256 deadline
    ) external whenNotPaused {
        Operator storage operator = _controlled(id);
        _checkDeadline(deadline);
        if (newOwner == operator.owner) revert SameOwner();
        _giveTo(newOwner, id);
        bytes32 digest = _transferDigest(id, newOwner, deadline);
        if (!Ed25519.verify(operator.networkKey, digest, keySignature)) revert InvalidOperatorSignature();
        if (!SignatureChecker.isValidSignatureNow(newOwner, digest, newOwnerSignature)) revert InvalidOwnerSignature();

        holdings[operator.owner].push(uint48(block.timestamp), 0);
        emit OperatorTransferred(id, operator.owner, newOwner, operator.nonce++);
        operator.owner = newOwner;
    }

    /// Takes an operator out. Epochs that have ended stay claimable; the running one is lost.
    function remove(uint64 id) external whenNotPaused onlyRole(REGISTRY_MANAGER_ROLE) {
        Operator storage operator = _controlled(id);
        operator.removedAt = uint48(block.timestamp);
        keyState[operator.networkKey] = KeyState.Retired;
        holdings[operator.owner].push(uint48(block.timestamp), 0);
        delete idOfClusterAddress[operator.clusterAddress];
        activeCount--;
        emit OperatorRemoved(id);
    }

    function setMaxOperators(uint16 count) external onlyRole(REGISTRY_MANAGER_ROLE) {
        if (count == maxOperators) revert UnchangedState();
        if (count < activeCount) revert RegistryFull(count);
        if (count > MAX_OPERATORS) revert TooManyOperators(count);
        maxOperators = count;
        emit MaxOperatorsUpdated(count);
    }

    /// The operators with the IDs after `skipped`, removed ones too, at most `limit` of them.
    function operators(uint64 skipped, uint64 limit) external view returns (Operator[] memory page) {
        page = new Operator[](Math.min(limit, Math.saturatingSub(lastId, skipped)));
        for (uint64 i = 0; i < page.length; i++) {
            page[i] = records[skipped + i + 1];
        }
    }

    /// The operator that the account owned at that time; 0 for none.
    function operatorAt(address owner, uint48 time) external view returns (uint64) {
        return uint64(holdings[owner].upperLookupRecent(time));
    }

    /// The operator's last owner up to that time; the zero address before it was registered.
    function ownerAt(uint64 id, uint48 time) external view returns (address) {
        return address(uint160(owners[id].upperLookupRecent(time)));
    }

    /// Whether the operator was registered for all of the epoch.
    function isEligible(uint64 id, uint64 epoch) external view returns (bool) {
        Operator storage operator = records[id];
        return operator.registeredAt != 0 && operator.registeredAt <= Epochs.start(epoch)
            && (operator.removedAt == 0 || operator.removedAt >= Epochs.end(epoch));
    }

    function _handOver(address from, address to) internal override {
        super._handOver(from, to);
        _moveRole(REGISTRY_MANAGER_ROLE, from, to);
    }

    function _controlled(uint64 id) private view returns (Operator storage operator) {
        operator = records[id];
        if (operator.registeredAt == 0 || operator.removedAt != 0) revert UnknownOperator(id);
        if (msg.sender != operator.owner && !hasRole(REGISTRY_MANAGER_ROLE, msg.sender)) {
            revert NotOwnerOrManager(msg.sender);
        }
    }

    function _takeKey(bytes32 key) private {
        if (keyState[key] == KeyState.InUse) revert KeyAlreadyUsed();
        if (keyState[key] == KeyState.Retired) revert KeyRetired();
        if (!Ed25519.isUsable(key)) revert InvalidKey();
        keyState[key] = KeyState.InUse;
    }

    /// An account owns one operator at most, so one stake cannot qualify two.
    function _giveTo(address owner, uint64 id) private {
        if (holdings[_nonZero(owner)].latest() != 0) revert OwnerAlreadyRegistered(owner);
        holdings[owner].push(uint48(block.timestamp), id);
        owners[id].push(uint48(block.timestamp), uint160(owner));
    }

    function _checkDeadline(uint256 deadline) private view {
        if (block.timestamp > deadline) revert SignatureExpired(deadline);
    }

    function _transferDigest(uint64 id, address newOwner, uint256 deadline) private view returns (bytes32) {
        Operator storage operator = records[id];
        return _digest(
            abi.encode(TRANSFER_TYPE, id, operator.networkKey, operator.owner, newOwner, operator.nonce, deadline)
        );
    }

    function _digest(bytes memory encodedStruct) private view returns (bytes32) {
        return _hashTypedDataV4(keccak256(encodedStruct));
    }
}
