/** What a {@code doctor} command checks on every server's machine. */
@NullMarked
package network.wcn.app.base.doctor;

import org.jspecify.annotations.NullMarked;
