/** Limits how many requests callers may send, and how fast data is transferred. */
@NullMarked
package network.wcn.app.base.limit;

import org.jspecify.annotations.NullMarked;
