/**
 * Makes sure that an operator votes with one database only, and with the right one: not with a
 * directory of another network or operator, an outdated copy, or two databases at once.
 *
 * <p>Start reading at {@link network.wcn.domain.instance.DatabaseInstance}.
 */
@NullMarked
package network.wcn.domain.instance;

import org.jspecify.annotations.NullMarked;
