package network.wcn.domain.incentive;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall.RegistryCall;

/** Decides whether the registry accepts a call at one moment. */
public final class RegistryRules {
  private final OperatorRegistry registry;
  private final RegistryMessage.Verifier verifier;
  private final int maxOperators;
  private final long now;

  public RegistryRules(
      OperatorRegistry registry, RegistryMessage.Verifier verifier, int maxOperators, long now) {
    this.registry = registry;
    this.verifier = verifier;
    this.maxOperators = maxOperators;
    this.now = now;
  }

  /**
   * Returns the first rule that the call breaks.
   *
   * @param isManager whether the sender has {@link Role#REGISTRY_MANAGER}
   */
  public Optional<IncentiveRefusal> refusal(
      RegistryCall call, OperatorId sender, boolean isManager) {
    Optional<IncentiveRefusal> missingRole =
        isManager
            ? Optional.empty()
            : IncentiveError.MISSING_ROLE.refuse(sender, Role.REGISTRY_MANAGER);
    return switch (call) {
      case IncentiveCall.Register register -> missingRole.or(() -> checkRegistration(register));
      case IncentiveCall.Remove(long id) ->
          missingRole.or(() -> checkAuthority(id, sender, isManager));
      case IncentiveCall.RotateKey rotation ->
          checkAuthority(rotation.id(), sender, isManager).or(() -> checkRotation(rotation));
      case IncentiveCall.TransferOperator transfer ->
          checkAuthority(transfer.id(), sender, isManager).or(() -> checkTransfer(transfer));
    };
  }

  private Optional<IncentiveRefusal> checkAuthority(long id, OperatorId sender, boolean isManager) {
    Optional<RegisteredOperator> operator = registry.withId(id);
    return require(operator.isPresent(), IncentiveError.UNKNOWN_OPERATOR, id)
        .or(() ->
            require(
                isManager || operator.orElseThrow().owner().equals(sender),
                IncentiveError.NOT_OWNER_OR_MANAGER,
                sender));
  }

  private Optional<IncentiveRefusal> checkRegistration(IncentiveCall.Register call) {
    var message = new RegistryMessage.Registration(call.key(), call.owner(), call.deadline());
    OperatorId address = call.clusterAddress();
    return checkDeadline(call.deadline())
        .or(() -> checkKeyAvailable(call.key()))
        .or(() -> checkOwnerAvailable(call.owner()))
        .or(() -> require(!address.isZero(), IncentiveError.INVALID_ADDRESS, address))
        .or(() ->
            require(
                registry.withClusterAddress(address).isEmpty(),
                IncentiveError.CLUSTER_ADDRESS_REGISTERED,
                address))
        .or(() ->
            require(
                registry.active().size() < maxOperators,
                IncentiveError.REGISTRY_FULL,
                maxOperators))
        .or(() ->
            checkSignature(
                message, call.key(), call.signature(), IncentiveError.INVALID_SIGNATURE));
  }

  private Optional<IncentiveRefusal> checkRotation(IncentiveCall.RotateKey call) {
    RegisteredOperator operator = registry.withId(call.id()).orElseThrow();
    var message = new RegistryMessage.Rotation(operator, call.newKey(), call.deadline());
    return checkDeadline(call.deadline())
        .or(() -> require(!call.newKey().equals(operator.key()), IncentiveError.SAME_KEY))
        .or(() -> checkKeyAvailable(call.newKey()))
        .or(() ->
            checkSignature(
                message,
                operator.key(),
                call.currentKeySignature(),
                IncentiveError.INVALID_CURRENT_KEY_SIGNATURE))
        .or(() ->
            checkSignature(
                message,
                call.newKey(),
                call.newKeySignature(),
                IncentiveError.INVALID_NEW_KEY_SIGNATURE));
  }

  private Optional<IncentiveRefusal> checkTransfer(IncentiveCall.TransferOperator call) {
    RegisteredOperator operator = registry.withId(call.id()).orElseThrow();
    var message = new RegistryMessage.OwnerChange(operator, call.newOwner(), call.deadline());
    return checkDeadline(call.deadline())
        .or(() -> require(!call.newOwner().equals(operator.owner()), IncentiveError.SAME_OWNER))
        .or(() -> checkOwnerAvailable(call.newOwner()))
        .or(() ->
            checkSignature(
                message,
                operator.key(),
                call.keySignature(),
                IncentiveError.INVALID_OPERATOR_SIGNATURE))
        .or(() ->
            require(
                verifier.isSignedByAccount(message, call.newOwner(), call.newOwnerSignature()),
                IncentiveError.INVALID_OWNER_SIGNATURE));
  }

  private Optional<IncentiveRefusal> checkDeadline(long deadline) {
    return require(now <= deadline, IncentiveError.SIGNATURE_EXPIRED, deadline);
  }

  private Optional<IncentiveRefusal> checkKeyAvailable(NetworkKey key) {
    boolean isUsed = registry.active().stream().anyMatch(operator -> operator.key().equals(key));
    return require(!isUsed, IncentiveError.KEY_ALREADY_USED)
        .or(() -> require(!registry.retiredKeys().contains(key), IncentiveError.KEY_RETIRED))
        .or(() -> require(key.isUsable(), IncentiveError.INVALID_KEY));
  }

  private Optional<IncentiveRefusal> checkOwnerAvailable(OperatorId owner) {
    return require(!owner.isZero(), IncentiveError.INVALID_ADDRESS, owner)
        .or(() ->
            require(
                registry.ownedBy(owner).isEmpty(), IncentiveError.OWNER_ALREADY_REGISTERED, owner));
  }

  private Optional<IncentiveRefusal> checkSignature(
      RegistryMessage message, NetworkKey key, Bytes signature, IncentiveError error) {
    return require(verifier.isSignedByKey(message, key, signature), error);
  }

  private static Optional<IncentiveRefusal> require(
      boolean condition, IncentiveError error, Object... arguments) {
    return condition ? Optional.empty() : error.refuse(arguments);
  }
}
