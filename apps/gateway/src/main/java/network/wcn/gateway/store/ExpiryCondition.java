package network.wcn.gateway.store;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.reference.MapTtl;
import network.wcn.gateway.request.Arguments;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.request.Unsupported;

/**
 * The options of {@code EXPIRE} and similar commands.
 *
 * @param needsMark whether the condition must tell an explicit TTL from the default one: NX or XX,
 *     in a gateway that gives every key a TTL
 */
public record ExpiryCondition(Set<String> flags, boolean needsMark) {
  /** The condition of {@code PERSIST}, which also removes a default TTL. */
  public static final ExpiryCondition HAS_TTL = new ExpiryCondition(Set.of("persist"), false);

  /** Reads the words from {@code from} up to {@code to}. */
  public static ExpiryCondition read(Store store, Arguments arguments, int from, int to) {
    Set<String> flags = new HashSet<>();
    for (int i = from; i < to; i++) {
      if (!Set.of("nx", "xx", "gt", "lt").contains(arguments.option(i))) {
        throw new ErrorReplyException("ERR Unsupported option " + arguments.text(i));
      }
      flags.add(arguments.option(i));
    }
    if (flags.contains("nx") && flags.size() > 1) {
      throw new ErrorReplyException(
          "ERR NX and XX, GT or LT options at the same time are not compatible");
    }
    if (flags.contains("gt") && flags.contains("lt")) {
      throw new ErrorReplyException("ERR GT and LT options at the same time are not compatible");
    }
    if (flags.contains("gt") || flags.contains("lt")) {
      store.fixTtls();
    }
    return new ExpiryCondition(
        flags,
        (flags.contains("nx") || flags.contains("xx")) && store.defaultExpiration().isDefault());
  }

  boolean allows(Expiration old, Expiration wanted) {
    // If the network has rounded the old expiration up, round the new one the same way.
    Expiration compared = old.isExact() ? wanted : wanted.withDetail(0);
    return !flags.contains(old.isExplicit() ? "nx" : "xx")
        && (!flags.contains("persist") || !old.equals(Expiration.NEVER))
        && (!flags.contains("gt") || compared.isLaterThan(old))
        && (!flags.contains("lt") || old.isLaterThan(compared));
  }

  /**
   * Changes a cell's expiration if the condition holds. Returns whether it held, or empty if the
   * cell does not exist.
   *
   * @param ofHash the expiration of a field's hash; {@link Expiration#NEVER} for a string
   */
  public Optional<Boolean> expire(Cell cell, Expiration wanted, Expiration ofHash) {
    Expiration limited = MapTtl.limit(wanted, ofHash);
    if (flags.isEmpty()) {
      return expireIf(cell.existsForUpdate(), cell, limited) ? Optional.of(true) : Optional.empty();
    }
    return cell.atomically(draft ->
        draft
            .expiration()
            .map(stored -> {
              Expiration old = MapTtl.ownExpiration(stored, ofHash);
              if (needsMark && old.isExplicit() && !old.isExact()) {
                throw Unsupported.TTL_CONDITION.refusalOf("NX or XX on a TTL");
              }
              return expireIf(allows(old, wanted), draft, limited);
            }));
  }

  private static boolean expireIf(boolean isAllowed, Cell cell, Expiration expiration) {
    if (isAllowed) {
      cell.expire(expiration);
    }
    return isAllowed;
  }
}
