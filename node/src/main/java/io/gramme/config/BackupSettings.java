package io.gramme.config;

import com.typesafe.config.Config;
import java.time.LocalTime;
import java.util.Optional;

/**
 * The settings of backups, from the block {@code gramme.backup}. Requests cannot select another
 * directory, because HTTP clients must not write to any file of the host.
 *
 * @param folder the directory in which each node has its own folder; empty for no backups
 * @param bytesPerSecond the rate at which files are read and copied, at least 1
 * @param at the time in UTC of the nightly backup, in whole minutes; empty for none
 * @param keep the number of complete runs that stay after a nightly backup, at least 1
 */
public record BackupSettings(String folder, long bytesPerSecond, Optional<LocalTime> at, int keep) {

  /** In a request, the next number stands for all backups. */
  private static final int MAX_KEEP = 9_999;

  /**
   * Reads and checks the settings.
   *
   * @throws SettingRefusedException for the first invalid setting
   */
  public static BackupSettings from(Config config) {
    ConfigReader reader = new ConfigReader(config, "gramme");
    return new BackupSettings(
        reader.path("backup.dir").toString(),
        reader.positiveBytes("backup.bytes-per-second"),
        at(reader),
        reader.within("backup.keep", 1, MAX_KEEP));
  }

  private static Optional<LocalTime> at(ConfigReader reader) {
    String text = reader.text("backup.at");
    if (text.isEmpty()) return Optional.empty();
    if (!text.matches("([01][0-9]|2[0-3]):[0-5][0-9]"))
      throw reader.refused("backup.at", "a time of day in UTC, such as \"02:30\"");
    return Optional.of(LocalTime.parse(text));
  }

  /** It is no error, because a trial restore takes only the directory from the usual settings. */
  public Optional<String> warning() {
    return at.filter(any -> folder.isEmpty())
        .map(any -> "gramme.backup.at has no effect, because gramme.backup.dir is empty.");
  }
}
