/**
 * Commands of earlier releases whose work integration tests do today. Each is hidden from the help,
 * says what replaced it, and runs that.
 *
 * @see "docs/reference/compatibility.md"
 */
@NullMarked
package network.wcn.bench.deprecated;

import org.jspecify.annotations.NullMarked;
