/**
 * Reads user input: text files, keys, JSON, paths and addresses. Start at {@link
 * network.wcn.app.base.input.TextFile}.
 */
@NullMarked
package network.wcn.app.base.input;

import org.jspecify.annotations.NullMarked;
