/** The former place of {@link network.wcn.tck.storage.StoreEngineSuite}. */
@NullMarked
package network.wcn.tck.backup;

import org.jspecify.annotations.NullMarked;
