package io.gramme.storage.records;

import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The full repairs that are pending: one file per start that found a new directory or damage. The
 * start count is the file name, the reason is the content.
 */
public record PendingRepairs(Path folder) {

  /** The reasons by start count. */
  public SortedMap<Integer, String> reasons() throws IOException {
    SortedMap<Integer, String> reasons = new TreeMap<>();
    if (!Files.isDirectory(folder)) return reasons;
    for (Path file : new DurableFolder(folder).files("\\d+")) {
      reasons.put(
          Integer.parseInt(file.getFileName().toString()), new DurableFile(file).text().strip());
    }
    return reasons;
  }

  public void add(int start, String what) throws IOException {
    OwnerOnly.createDirectory(folder);
    new DurableFolder(folder.toAbsolutePath().getParent()).sync();
    new DurableFile(folder.resolve(Integer.toString(start))).replace(what + "\n");
  }

  public void remove(int start) throws IOException {
    if (Files.deleteIfExists(folder.resolve(Integer.toString(start)))) {
      new DurableFolder(folder).sync();
    }
  }
}
