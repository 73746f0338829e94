package network.wcn.domain.audit;

import java.util.Collections;
import java.util.Set;

/**
 * Decides when an operator counts as down because it evades hidden audits. A <i>strike</i> is a
 * call that it did not answer although other replicas did, or a {@linkplain HiddenAudit#isDisputed
 * disputed} failure. Neither is proof enough for a penalty, but both must have a cost, or an
 * operator could evade every audit.
 *
 * <p>A forwarder can fake strikes. So the operator is down only after two strikes without a common
 * forwarder, and then until its next success, or until a minute passes without a strike.
 *
 * <p>Not thread-safe.
 */
public final class AuditStrikes {
  private static final long DOWN_SECONDS = 60;

  /** How long a strike is remembered, so that a second one can confirm it. */
  private static final long MEMORY_SECONDS = 3_600;

  private Set<Integer> lastForwarders = Set.of();
  private long rememberedUntil;
  private long downUntil;

  public void onStrike(Set<Integer> forwarders, long nowUnixSeconds) {
    boolean isConfirmed =
        nowUnixSeconds < rememberedUntil && Collections.disjoint(lastForwarders, forwarders);
    if (isConfirmed || isDown(nowUnixSeconds)) {
      downUntil = nowUnixSeconds + DOWN_SECONDS;
    }
    lastForwarders = Set.copyOf(forwarders);
    rememberedUntil = nowUnixSeconds + MEMORY_SECONDS;
  }

  public void onSuccess() {
    downUntil = 0;
  }

  public boolean isDown(long nowUnixSeconds) {
    return nowUnixSeconds < downUntil;
  }
}
