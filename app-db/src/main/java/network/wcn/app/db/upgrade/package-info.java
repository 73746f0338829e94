/** Converts the directories of earlier releases. Only this package interprets their files. */
@NullMarked
package network.wcn.app.db.upgrade;

import org.jspecify.annotations.NullMarked;
