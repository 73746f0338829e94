/** Chooses a storage engine by the settings, and reads the variables of that engine. */
@NullMarked
package network.wcn.app.db.wiring.engine;

import org.jspecify.annotations.NullMarked;
