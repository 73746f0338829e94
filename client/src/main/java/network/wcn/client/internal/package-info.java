/**
 * Settings, failures and futures that the client's parts share. Nothing in or below this package is
 * public API.
 */
@NullMarked
package network.wcn.client.internal;

import org.jspecify.annotations.NullMarked;
