/**
 * The work of a node, one package for each job: {@code coordination}, {@code membership}, {@code
 * transfer}, {@code auth} and {@code status}. {@link network.wcn.app.node.server.NodeServer}
 * connects them. Knows ports only, no adapter.
 */
@NullMarked
package network.wcn.app.node.service;

import org.jspecify.annotations.NullMarked;
