package network.wcn.app.db.wiring;

import dagger.BindsInstance;
import dagger.Component;
import jakarta.inject.Singleton;
import network.wcn.app.base.wiring.ServerModule;
import network.wcn.app.base.wiring.TransportExtension;
import network.wcn.app.db.service.DatabaseServer;
import network.wcn.app.db.settings.DatabaseSettings;

/** Builds the database server from its settings (dependency injection with Dagger). */
@Singleton
@Component(modules = {ServerModule.class, DatabaseModule.class})
public interface DatabaseComponent {
  DatabaseServer server();

  @Component.Factory
  interface Factory {
    DatabaseComponent create(
        @BindsInstance DatabaseSettings settings, @BindsInstance TransportExtension transport);
  }

  static DatabaseComponent of(DatabaseSettings settings) {
    return of(settings, TransportExtension.NONE);
  }

  static DatabaseComponent of(DatabaseSettings settings, TransportExtension transport) {
    return DaggerDatabaseComponent.factory().create(settings, transport);
  }
}
