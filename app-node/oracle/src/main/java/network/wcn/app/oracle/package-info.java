/** The oracle. Start reading at {@link network.wcn.app.oracle.Main}. */
@NullMarked
package network.wcn.app.oracle;

import org.jspecify.annotations.NullMarked;
