package network.wcn.wire.encryption;

/**
 * The former name of {@link UnreadableValueException}, by which it can still be caught.
 *
 * @deprecated catch {@link UnreadableValueException}
 */
@Deprecated
public abstract class UnreadableValue extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnreadableValue(String message) {
    super(message);
  }
}
