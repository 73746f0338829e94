/**
 * Rules for an operator that switches its database between the reference implementation and this
 * one: how a copy follows its source, and when it may serve.
 *
 * <p>Start reading at {@link network.wcn.domain.switching.SwitchState}. Copies between operators
 * are in {@code network.wcn.domain.transfer}.
 *
 * @see "docs/deploy/switching.md"
 */
@NullMarked
package network.wcn.domain.switching;

import org.jspecify.annotations.NullMarked;
