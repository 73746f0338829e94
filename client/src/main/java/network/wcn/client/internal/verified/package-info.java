/** Signs and checks the records of verified namespaces. */
@NullMarked
package network.wcn.client.internal.verified;

import org.jspecify.annotations.NullMarked;
