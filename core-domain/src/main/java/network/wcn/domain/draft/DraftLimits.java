package network.wcn.domain.draft;

import java.time.Duration;
import network.wcn.domain.Checks;
import network.wcn.domain.operation.KeySelection;

/**
 * The sizes of a map at which a {@link KeyDraft} changes its behaviour. Only the simulator uses
 * other values than {@link #DEFAULT}: smaller ones, so that its small maps cross them.
 *
 * @param rewrittenFields the size of the largest map whose fields are deleted, or get its TTL, one
 *     by one. It is 0 in a network that stores TTLs in headers
 * @param stepFields the size of the largest map whose fields can all be listed
 */
public record DraftLimits(int rewrittenFields, int stepFields) {
  private static final int MAX_REWRITTEN_FIELDS = 128;

  public static final DraftLimits DEFAULT =
      new DraftLimits(MAX_REWRITTEN_FIELDS, KeySelection.MAX_MAP_FIELDS);

  public DraftLimits {
    Checks.range("the number of rewritten fields", rewrittenFields, MAX_REWRITTEN_FIELDS);
    Checks.range("the number of fields in a step", stepFields, KeySelection.MAX_MAP_FIELDS);
  }

  /** Returns the limits for a network that has finalized release 0.8.0. */
  public DraftLimits withHeaderTtls() {
    return new DraftLimits(0, stepFields);
  }

  public boolean hasHeaderTtls() {
    return rewrittenFields == 0;
  }

  /** Returns a draft without changes that has these limits. */
  public KeyDraft newDraft(LoadedKey loaded, ValueCodec codec, Duration maxTtl) {
    return new KeyDraft(loaded, codec, maxTtl, this);
  }
}
