package io.gramme.process;

import com.typesafe.config.Config;
import io.gramme.config.BackupSettings;
import io.gramme.config.SettingsCheck;
import io.gramme.http.HttpSettings;
import io.gramme.node.PlatformSettings;
import java.io.IOException;

/** Checks the settings that the node reads only after it has opened its data directory. */
public final class StartSettings implements SettingsCheck {

  @Override
  public void check(Config config) throws IOException {
    HttpSettings.from(config);
    BackupSettings.from(config);
    new PlatformSettings(config).check();
  }
}
