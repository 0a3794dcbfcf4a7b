package io.gramme.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * The id that the kernel generates at each start of the machine. It distinguishes a restart of the
 * machine from a restart of the process. Containers have the id of their host.
 *
 * @param value the id, or {@link #UNKNOWN} if the kernel has none
 */
public record BootId(String value) {

  private static final Pattern FORM = Pattern.compile("[0-9A-Za-z-]{1,64}");

  /** The id on systems without one. It does not show whether the machine has restarted. */
  static final BootId UNKNOWN = new BootId("unknown");

  /** The file of the id on Linux (random(4)). */
  public static final Path LINUX = Path.of("/proc/sys/kernel/random/boot_id");

  public BootId {
    if (!FORM.matcher(value).matches()) throw new IllegalArgumentException("boot id " + value);
  }

  /**
   * Reads a file that contains only an id. A missing or malformed file results in {@link #UNKNOWN}.
   */
  public static BootId readFrom(Path file) {
    try {
      String text = Files.readString(file).strip();
      return FORM.matcher(text).matches() ? new BootId(text) : UNKNOWN;
    } catch (IOException | SecurityException e) {
      return UNKNOWN;
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
