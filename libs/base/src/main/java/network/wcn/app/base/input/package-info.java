/**
 * Reads what users give: text files as any editor saves them, keys, JSON, and the arguments of the
 * process. Begin with {@link network.wcn.app.base.input.TextFile}.
 */
@NullMarked
package network.wcn.app.base.input;

import org.jspecify.annotations.NullMarked;
