package io.gramme.storage;

import io.gramme.core.causality.SteadyClock;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clock offset in a data directory: the time of day minus the time since the machine started,
 * in milliseconds. It is valid until the machine restarts, and only on this machine. The
 * modification time of the file is the last undisputed time of the node, and outlasts a restart.
 *
 * <p>Not thread-safe.
 */
public final class ClockRecord implements SteadyClock.Memory {

  private static final Logger LOG = LoggerFactory.getLogger(ClockRecord.class);

  private final DurableFile file;
  private final BootId boot;
  private final boolean isNew;
  private OptionalLong offsetMillis;

  /**
   * @param directory a data directory, which may not exist yet
   */
  public ClockRecord(Path directory) {
    this(directory, BootId.readFrom(BootId.LINUX));
  }

  ClockRecord(Path directory, BootId boot) {
    this.file = new DurableFile(directory.resolve("clock"));
    this.boot = boot;
    this.isNew = isEmpty(directory);
    this.offsetMillis = read();
  }

  private static boolean isEmpty(Path directory) {
    if (!Files.exists(directory)) return true;
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.findAny().isEmpty();
    } catch (IOException e) {
      return false;
    }
  }

  private OptionalLong read() {
    if (boot.equals(BootId.UNKNOWN) || !file.exists()) return OptionalLong.empty();
    try {
      String[] fields = file.text().strip().split(" ");
      return fields.length == 2 && fields[0].equals(boot.value())
          ? OptionalLong.of(Long.parseLong(fields[1]))
          : OptionalLong.empty();
    } catch (IOException | NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  /** The last offset since the machine started; empty if there is none. */
  @Override
  public OptionalLong offsetMillis() {
    return offsetMillis;
  }

  /** Whether the directory was missing or empty when the process started. */
  @Override
  public boolean isNew() {
    return isNew;
  }

  /** Replaces the offset. The node does not need the file, so a full disk only causes a warning. */
  @Override
  public void store(long millis) {
    offsetMillis = OptionalLong.of(millis);
    if (boot.equals(BootId.UNKNOWN)) return;
    try {
      file.replace(boot + " " + millis + "\n");
    } catch (IOException e) {
      LOG.warn("Cannot write the clock record of the data directory: {}", e.getMessage());
    }
  }

  @Override
  public OptionalLong passedMillis() {
    try {
      return OptionalLong.of(Files.getLastModifiedTime(file.path()).toMillis());
    } catch (IOException e) {
      return OptionalLong.empty();
    }
  }

  /** Without the file, nothing is remembered. */
  @Override
  public void remember(long millis) {
    try {
      if (file.exists()) Files.setLastModifiedTime(file.path(), FileTime.fromMillis(millis));
    } catch (IOException e) {
      LOG.debug("Cannot set the time of the clock record", e);
    }
  }
}
