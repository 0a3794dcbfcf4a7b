package io.gramme.process;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import io.gramme.api.limits.Limits;
import io.gramme.config.BackupSettings;
import io.gramme.config.NodeSettings;
import io.gramme.config.SettingRefusedException;
import io.gramme.documents.Reload;
import io.gramme.http.HttpSettings;
import io.gramme.http.admin.SettingsReload;
import io.gramme.node.Node;
import io.gramme.service.AdminResult;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings of this process. It applies a new configuration to the running node, except the
 * settings that need a restart.
 */
final class ReloadedSettings implements SettingsReload {

  private static final Logger LOG = LoggerFactory.getLogger(ReloadedSettings.class);

  /** Limits of values are not among them: they determine the size of messages between nodes. */
  private static final List<String> RELOADABLE =
      List.of(
          "gramme.log.level",
          "gramme.http.max-metadata-bytes",
          "gramme.http.max-properties",
          "gramme.http.max-listing-bytes",
          "gramme.http.default-timeout",
          "gramme.requests.in-flight-limit",
          "gramme.requests.bytes-in-flight-limit",
          "gramme.admission.latency-target",
          "gramme.admission.max-write-queue-delay",
          "gramme.admission.min-slices-per-second",
          "gramme.admission.max-slices-per-second",
          "gramme.transfers.concurrent-limit",
          "gramme.backup.at",
          "gramme.backup.keep",
          "gramme.backup.bytes-per-second");

  private final Supplier<Config> source;
  private Optional<Node> node = Optional.empty();
  private volatile Config current;
  private volatile Limits limits;

  /**
   * @param start the configuration at the start of the process
   * @param source reads and checks the configuration again
   */
  ReloadedSettings(Config start, Supplier<Config> source) {
    this.source = source;
    current = start;
    limits = HttpSettings.from(start).limits();
  }

  /** The configuration at the start, with all changes that were applied since. */
  Config current() {
    return current;
  }

  /** Sets the node that receives changes. */
  synchronized void attach(Node started) {
    node = Optional.of(started);
  }

  @Override
  public Limits limits() {
    return limits;
  }

  @Override
  public CompletionStage<AdminResult> reload() {
    return CompletableFuture.supplyAsync(this::reloaded);
  }

  private synchronized AdminResult reloaded() {
    Config before = current;
    Config next;
    Config merged;
    try {
      next = source.get();
      check(next);
      merged = before;
      for (String name : RELOADABLE) merged = merged.withValue(name, next.getValue(name));
      // A new value can contradict one that stays until the restart.
      check(merged);
    } catch (SettingRefusedException | ConfigException e) {
      return AdminResult.refused(e.getMessage() + ". All settings stay as they are");
    }
    current = merged;
    limits = HttpSettings.from(merged).limits();
    List<String> applied = differences(before, merged);
    if (applied.contains("gramme.log.level")) LogSettings.applyLevel(merged);
    NodeSettings settings = NodeSettings.from(merged);
    BackupSettings backup = BackupSettings.from(merged);
    if (!applied.isEmpty()) node.ifPresent(it -> it.apply(settings, backup));
    List<String> later = differences(merged, next);
    LOG.info("Settings reloaded. Applied: {}; after a restart: {}", applied, later);
    return new AdminResult.Done(new Reload(applied, later));
  }

  private static void check(Config config) {
    LogSettings.checkLevel(config);
    HttpSettings.from(config);
    NodeSettings.from(config);
    BackupSettings.from(config);
  }

  /** The names of the settings that differ. */
  private static List<String> differences(Config one, Config other) {
    return Stream.concat(one.entrySet().stream(), other.entrySet().stream())
        .map(entry -> entry.getKey())
        .filter(name -> name.startsWith("gramme.") || name.startsWith("pekko."))
        .filter(name -> !value(one, name).equals(value(other, name)))
        .distinct()
        .sorted()
        .toList();
  }

  private static Optional<Object> value(Config config, String name) {
    return config.hasPath(name)
        ? Optional.of(config.getValue(name)).map(ConfigValue::unwrapped)
        : Optional.empty();
  }
}
