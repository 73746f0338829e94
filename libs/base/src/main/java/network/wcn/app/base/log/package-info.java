/** Logs as lines of JSON on standard error. */
@NullMarked
package network.wcn.app.base.log;

import org.jspecify.annotations.NullMarked;
