/** Turns an ordered key-value store into a storage engine. */
@NullMarked
package network.wcn.engine;

import org.jspecify.annotations.NullMarked;
