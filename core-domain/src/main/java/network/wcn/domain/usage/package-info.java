/**
 * Accounts for what each namespace stores and does, and limits clients. Start with {@code Quotas}
 * and {@code ClientAdmission}.
 */
@NullMarked
package network.wcn.domain.usage;

import org.jspecify.annotations.NullMarked;
