/**
 * Maps the strings, hashes and sets of Redis to records and maps of the network. Start at {@code
 * Store}. {@code Draft…} classes work inside an atomic update, {@code Stored…} classes call the
 * network directly, and {@code PerRecord…} classes change one record at a time. Those serve
 * namespaces without atomic keys: verified ones, and all in a network that the reference may join.
 */
@NullMarked
package network.wcn.gateway.store;

import org.jspecify.annotations.NullMarked;
