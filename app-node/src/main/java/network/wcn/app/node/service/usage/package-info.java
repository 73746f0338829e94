/**
 * Collects and shows the usage of namespaces, and applies quotas. Start with {@code UsageService}.
 */
@NullMarked
package network.wcn.app.node.service.usage;

import org.jspecify.annotations.NullMarked;
