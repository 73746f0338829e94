/**
 * Puts load on servers, and checks their answers. Begin with {@link
 * network.wcn.bench.load.Callers}.
 */
@NullMarked
package network.wcn.bench.load;

import org.jspecify.annotations.NullMarked;
