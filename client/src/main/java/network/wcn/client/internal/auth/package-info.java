/** Obtains and presents the tokens of private namespaces. */
@NullMarked
package network.wcn.client.internal.auth;

import org.jspecify.annotations.NullMarked;
