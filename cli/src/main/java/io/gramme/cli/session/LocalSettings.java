package io.gramme.cli.session;

import com.typesafe.config.Config;
import io.gramme.config.Configuration;
import io.gramme.config.NodeSettings;
import io.gramme.config.SettingRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The settings of the node on this host, in a process that has the options of that node. */
public final class LocalSettings {

  /** Describes this process. The configuration rejects such names, because they are no settings. */
  public static final String OWN = "gramme.cli.";

  private LocalSettings() {}

  /**
   * Reads the configuration, and removes the properties that describe this process.
   *
   * @throws SettingRefusedException if a setting is invalid
   */
  public static Config load() {
    System.getProperties().keySet().removeIf(name -> name.toString().startsWith(OWN));
    return Configuration.loadChecked();
  }

  /**
   * Prints the user and the group of the node's data as {@code UID:GID}. {@code scripts/gramme}
   * changes to them before it writes there. It prints nothing if the settings are invalid or the
   * node has no data, which the next command reports.
   */
  public static void main(String[] arguments) throws IOException {
    Path identity;
    try {
      identity = NodeSettings.from(load()).dataDirectory().resolve("identity");
    } catch (SettingRefusedException e) {
      return;
    }
    if (!Files.exists(identity)) return;
    System.out.println(id(identity, "unix:uid") + ":" + id(identity, "unix:gid"));
  }

  private static String id(Path file, String attribute) throws IOException {
    return Integer.toUnsignedString((Integer) Files.getAttribute(file, attribute));
  }
}
