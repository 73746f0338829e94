package network.wcn.domain.client.update;

import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.reference.MapTtl;

/** What a {@link KeyLoad} wants its driver to do next. */
public sealed interface LoadEffect {
  /**
   * Get the map's {@linkplain MapTtl#noteOf note}, which makes the node convert the map, and call
   * {@link KeyLoad#onNote}.
   */
  record ReadNote() implements LoadEffect {}

  /** Read these parts of the key, and call {@link KeyLoad#onRead} or {@link KeyLoad#onTooLarge}. */
  record Read(Wanted wanted) implements LoadEffect {}

  /** Like {@link Read}, but the read may be combined with those of other callers. */
  record ReadShared(Wanted wanted) implements LoadEffect {}

  /**
   * The steps have run on the key, and needed no more than {@code needed}. Wait for {@link
   * DraftRun#doubtAboutTime}. No effect follows.
   */
  record Loaded(DraftRun run, Wanted needed) implements LoadEffect {}

  /** What the steps need cannot be read at once. No effect follows. */
  record TooLarge(KeyTooLargeException cause) implements LoadEffect {}

  /** Fields expired during every read, so that none returned enough of them. No effect follows. */
  record FieldsKeepExpiring() implements LoadEffect {}

  /** A node of the previous release has answered, which converts no map. No effect follows. */
  record NotConverted() implements LoadEffect {}
}
