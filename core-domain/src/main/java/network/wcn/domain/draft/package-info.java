/**
 * How a client computes an atomic update of a key: it edits a draft in memory, which notes what was
 * read and what was changed. Start with {@link network.wcn.domain.draft.KeyDraft}.
 */
@NullMarked
package network.wcn.domain.draft;

import org.jspecify.annotations.NullMarked;
