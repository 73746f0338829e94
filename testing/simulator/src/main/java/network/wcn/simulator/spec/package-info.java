/**
 * The specification of a key: what each Redis command does to it when commands run one after
 * another. It knows nothing about replicas, and uses no code of the product. Start with {@link
 * network.wcn.simulator.spec.KeyModel}.
 */
@NullMarked
package network.wcn.simulator.spec;

import org.jspecify.annotations.NullMarked;
