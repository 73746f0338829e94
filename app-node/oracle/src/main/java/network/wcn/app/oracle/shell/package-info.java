/** The commands of {@code wcn oracle}. */
@NullMarked
package network.wcn.app.oracle.shell;

import org.jspecify.annotations.NullMarked;
