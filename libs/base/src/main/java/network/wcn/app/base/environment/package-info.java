/** Typed settings from files and environment variables, with all mistakes reported at once. */
@NullMarked
package network.wcn.app.base.environment;

import org.jspecify.annotations.NullMarked;
