/** Benchmarks of a database server and of the storage engines. */
@NullMarked
package network.wcn.bench.storage;

import org.jspecify.annotations.NullMarked;
