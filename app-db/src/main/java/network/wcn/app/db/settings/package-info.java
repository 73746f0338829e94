/** The settings of a database, read from its environment. */
@NullMarked
package network.wcn.app.db.settings;

import org.jspecify.annotations.NullMarked;
