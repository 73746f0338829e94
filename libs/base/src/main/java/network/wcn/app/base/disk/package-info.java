/**
 * Notices a disk that does not answer, for every server that keeps files. Read {@link
 * network.wcn.app.base.disk.DiskWatchdog} first.
 */
@NullMarked
package network.wcn.app.base.disk;

import org.jspecify.annotations.NullMarked;
