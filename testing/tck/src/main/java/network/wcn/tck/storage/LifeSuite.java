package network.wcn.tck.storage;

/**
 * The former name of {@link LifecycleSuite}.
 *
 * @deprecated use {@link LifecycleSuite}
 */
@Deprecated
public abstract class LifeSuite extends LifecycleSuite {

  protected LifeSuite(StoreFactory factory) {
    super(factory);
  }
}
