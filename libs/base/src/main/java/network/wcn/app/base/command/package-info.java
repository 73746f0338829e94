/**
 * What all command lines of the project share: output as text or JSON, failures, exit statuses.
 * Begin with {@link network.wcn.app.base.command.CommandShell}.
 */
@NullMarked
package network.wcn.app.base.command;

import org.jspecify.annotations.NullMarked;
