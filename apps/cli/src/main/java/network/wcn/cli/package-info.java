/**
 * The {@code wcn} command line of operators, owners and clients. Begin with {@link
 * network.wcn.cli.Main}.
 */
@NullMarked
package network.wcn.cli;

import org.jspecify.annotations.NullMarked;
