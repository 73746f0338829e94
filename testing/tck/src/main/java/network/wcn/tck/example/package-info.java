/**
 * A small storage engine, as an example for integrators. Start reading at {@link
 * network.wcn.tck.example.JournalStore}.
 *
 * @see "docs/integrating.md#a-storage-engine"
 */
@NullMarked
package network.wcn.tck.example;

import org.jspecify.annotations.NullMarked;
