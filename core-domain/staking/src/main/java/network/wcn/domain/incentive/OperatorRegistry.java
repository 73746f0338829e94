package network.wcn.domain.incentive;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall.RegistryCall;

/**
 * The operators that are registered for rewards, and how registry calls change them.
 *
 * <p>A network key may be stored on a server, where it can be stolen. So its signature alone
 * changes nothing: the operator's owner or a registry manager must also send the call.
 *
 * @param operators all operators that were ever registered, in the order of their IDs
 * @param retiredKeys keys that were replaced or removed, as far as they are known
 */
public record OperatorRegistry(List<RegisteredOperator> operators, Set<NetworkKey> retiredKeys) {
  public static final OperatorRegistry EMPTY = new OperatorRegistry(List.of(), Set.of());

  public OperatorRegistry {
    operators = List.copyOf(operators);
    retiredKeys = Set.copyOf(retiredKeys);
  }

  public List<RegisteredOperator> active() {
    return operators.stream().filter(RegisteredOperator::isActive).toList();
  }

  public Optional<RegisteredOperator> withId(long id) {
    return find(operator -> operator.id() == id);
  }

  public Optional<RegisteredOperator> ownedBy(OperatorId account) {
    return find(operator -> operator.owner().equals(account));
  }

  public Optional<RegisteredOperator> withClusterAddress(OperatorId address) {
    return find(operator -> operator.clusterAddress().equals(address));
  }

  /** Returns the IDs of the operators that can be paid for {@code epoch}. */
  public Set<Long> eligible(Epoch epoch) {
    return operators.stream()
        .filter(operator -> operator.isEligible(epoch))
        .map(RegisteredOperator::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Optional<RegisteredOperator> find(Predicate<RegisteredOperator> condition) {
    return operators.stream().filter(RegisteredOperator::isActive).filter(condition).findFirst();
  }

  /** Returns the registry after a call that {@link RegistryRules} does not refuse. */
  public OperatorRegistry after(RegistryCall call, long now) {
    return switch (call) {
      case IncentiveCall.Register(
              var address,
              var owner,
              var key,
              var unusedSignature,
              var unusedDeadline) -> {
        List<RegisteredOperator> more = new ArrayList<>(operators);
        more.add(
            new RegisteredOperator(
                operators.size() + 1L,
                address,
                owner,
                key,
                /* nonce= */ 0,
                now,
                /* removedAt= */ 0));
        yield new OperatorRegistry(more, retiredKeys);
      }
      case IncentiveCall.RotateKey rotation ->
          changed(rotation.id(), old -> old.changed(old.owner(), rotation.newKey()));
      case IncentiveCall.TransferOperator transfer ->
          changed(transfer.id(), old -> old.changed(transfer.newOwner(), old.key()));
      case IncentiveCall.Remove(long id) -> changed(id, old -> old.removed(now));
    };
  }

  private OperatorRegistry changed(long id, UnaryOperator<RegisteredOperator> change) {
    RegisteredOperator before = withId(id).orElseThrow();
    RegisteredOperator after = change.apply(before);
    List<RegisteredOperator> all = new ArrayList<>(operators);
    all.set(operators.indexOf(before), after);
    Set<NetworkKey> retired = new HashSet<>(retiredKeys);
    if (!after.isActive() || !after.key().equals(before.key())) {
      retired.add(before.key());
    }
    return new OperatorRegistry(all, retired);
  }
}
