package network.wcn.client;

import java.util.List;
import network.wcn.domain.operation.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * The former name of {@link OperationException}. Every such exception that the client throws is an
 * instance of this class, so either name can be used to catch it.
 *
 * @deprecated catch {@link OperationException}
 */
@Deprecated
public final class OperationFailed extends OperationException {
  private static final long serialVersionUID = 1L;

  OperationFailed(
      Kind kind,
      String message,
      int attempts,
      List<NodeFailure> nodeFailures,
      @Nullable Refusal refusal) {
    super(kind, message, attempts, nodeFailures, refusal);
  }

  /** Makes stack traces show {@link OperationException} instead of this deprecated class. */
  @Override
  @SuppressWarnings("OverrideThrowableToString")
  public String toString() {
    return OperationException.class.getName() + ": " + getMessage();
  }
}
