/**
 * Measures our servers beside etcd and the reference, for the table of {@code
 * docs/reference/performance.md}. Begin with {@link network.wcn.bench.compare.Comparison}.
 */
@NullMarked
package network.wcn.bench.compare;

import org.jspecify.annotations.NullMarked;
