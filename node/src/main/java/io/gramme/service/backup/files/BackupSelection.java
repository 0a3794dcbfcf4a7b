package io.gramme.service.backup.files;

import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.files.StorageFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The backups that an operator means.
 *
 * @param manifests their manifest files
 * @param named those that the operator has named by the file or by the folder of their node
 */
public record BackupSelection(List<Path> manifests, Set<Path> named) {

  public BackupSelection {
    manifests = List.copyOf(manifests);
    named = Set.copyOf(named);
  }

  /**
   * Finds the backups.
   *
   * @param paths each a manifest, the folder of a node for its newest backup, or a folder of such
   *     folders for the newest backup of each node
   * @throws IllegalArgumentException if a path does not exist
   * @throws DirectoryRefusedException if a folder has no backup
   * @throws StorageFailedException if a folder cannot be read
   */
  public static BackupSelection of(List<Path> paths) {
    Set<Path> manifests = new LinkedHashSet<>();
    Set<Path> named = new HashSet<>();
    for (Path path : paths)
      for (Path manifest : manifestsIn(path)) {
        manifests.add(manifest);
        if (manifest.equals(path) || manifest.equals(path.resolve(manifest.getFileName())))
          named.add(manifest);
      }
    return new BackupSelection(List.copyOf(manifests), named);
  }

  /** The size of all files. Throws like {@link BackupManifest#read}. */
  public long bytes() {
    return manifests.stream().mapToLong(each -> BackupManifest.read(each).bytes()).sum();
  }

  private static List<Path> manifestsIn(Path path) {
    if (Files.notExists(path)) throw new IllegalArgumentException("there is no " + path);
    if (!Files.isDirectory(path)) return List.of(path);
    List<Path> newest =
        BackupRepository.allIn(path).stream()
            .flatMap(repository -> repository.manifests().stream().limit(1))
            .toList();
    if (newest.isEmpty())
      throw new DirectoryRefusedException("there is no backup in the folder " + path);
    return newest;
  }
}
