package io.gramme.storage;

import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The times at which a node restarted because of a damaged table, in a small file. They limit the
 * restarts of a node whose disk keeps failing, also across processes.
 *
 * @param root the data directory
 */
public record DamageRestarts(Path root) {

  public static final int MAX_PER_DAY = 3;

  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  /**
   * Records a restart, unless the last 24 hours have {@link #MAX_PER_DAY}.
   *
   * @return whether the node may restart
   */
  public boolean tryAdd(long nowMillis) throws IOException {
    DurableFile file = new DurableFile(root.resolve("damage-restarts"));
    List<String> recent = new ArrayList<>();
    if (file.exists()) recent.addAll(file.text().lines().toList());
    recent.removeIf(line ->
        !line.matches("\\d{1,18}") || Math.abs(nowMillis - Long.parseLong(line)) >= DAY_MILLIS);
    if (recent.size() >= MAX_PER_DAY) return false;
    recent.add(Long.toString(nowMillis));
    file.replace(String.join("\n", recent) + "\n");
    return true;
  }
}
