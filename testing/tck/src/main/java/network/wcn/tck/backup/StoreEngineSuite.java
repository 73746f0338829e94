package network.wcn.tck.backup;

import network.wcn.port.backup.StoreEngine;

/**
 * The former name of {@link network.wcn.tck.storage.StoreEngineSuite}.
 *
 * @deprecated use {@link network.wcn.tck.storage.StoreEngineSuite}
 */
@Deprecated
@SuppressWarnings("SameNameButDifferent")
public abstract class StoreEngineSuite extends network.wcn.tck.storage.StoreEngineSuite {

  protected StoreEngineSuite(StoreEngine engine) {
    super(engine);
  }
}
