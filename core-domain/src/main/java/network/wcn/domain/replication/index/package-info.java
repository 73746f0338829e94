/**
 * An in-memory index that lets a database skip the parts of a large map which a request does not
 * need, such as a day's tombstones. It is only a cache: every answer is the same without it.
 *
 * <p>Start with {@link network.wcn.domain.replication.index.MapIndex}.
 */
@NullMarked
package network.wcn.domain.replication.index;

import org.jspecify.annotations.NullMarked;
