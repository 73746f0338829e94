/**
 * A machine of a private network: its folder, its servers, and their one HTTP port. Begin with
 * {@link network.wcn.app.server.machine.MachineServer}.
 */
@NullMarked
package network.wcn.app.server.machine;

import org.jspecify.annotations.NullMarked;
