package io.gramme.service.backup.files;

import io.gramme.core.ring.RingIdentity;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.files.StorageFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The backups that an operator means.
 *
 * @param manifests their manifest files
 * @param named those that the operator has named by the file or by the folder of their node
 * @param namedFiles those that the operator has named by the file
 * @param otherHistories a sentence for operators on each history in the folders that is left out
 */
public record BackupSelection(
    List<Path> manifests, Set<Path> named, Set<Path> namedFiles, List<String> otherHistories) {

  public BackupSelection {
    manifests = List.copyOf(manifests);
    named = Set.copyOf(named);
    namedFiles = Set.copyOf(namedFiles);
    otherHistories = List.copyOf(otherHistories);
  }

  /**
   * Finds the backups of one history: that of the named files, or else the {@link HistoryChoice}.
   *
   * @param paths each a manifest, the folder of a node for its newest backup, or a folder of such
   *     folders for the newest backup of each node
   * @throws IllegalArgumentException if a path does not exist
   * @throws DirectoryRefusedException if a folder has no backup, or leaves the history open
   * @throws StorageFailedException if a folder cannot be read
   */
  public static BackupSelection of(List<Path> paths) {
    Map<Path, Optional<StoredBackup>> found = new HashMap<>();
    for (Path path : paths)
      for (BackupRepository repository : repositoriesIn(path))
        for (Path each : repository.manifests()) found.put(each, StoredBackup.read(each));
    HistoryChoice choice =
        new HistoryChoice(found.values().stream().flatMap(Optional::stream).toList());
    List<Path> files = paths.stream().filter(path -> !Files.isDirectory(path)).toList();
    RingIdentity ring =
        files.stream()
            .flatMap(file -> StoredBackup.read(file).stream())
            .map(StoredBackup::ring)
            .findFirst()
            .orElseGet(choice::newest);
    // A damaged backup can be the newest one, and the operator must learn of it.
    Predicate<Path> isCandidate =
        each ->
            found
                .getOrDefault(each, Optional.empty())
                .map(it -> it.ring().isSameHistory(ring))
                .orElse(true);
    Set<Path> manifests = new LinkedHashSet<>();
    Set<Path> named = new HashSet<>(files);
    for (Path path : paths) {
      if (files.contains(path)) manifests.add(path);
      for (BackupRepository repository : repositoriesIn(path)) {
        Optional<Path> newest = repository.manifests().stream().filter(isCandidate).findFirst();
        newest.ifPresent(manifests::add);
        if (repository.folder().equals(path)) newest.ifPresent(named::add);
      }
    }
    return new BackupSelection(
        List.copyOf(manifests), named, Set.copyOf(files), choice.sentencesBeside(ring));
  }

  /** The size of all files. Throws like {@link BackupManifest#read}. */
  public long bytes() {
    return manifests.stream().mapToLong(each -> BackupManifest.read(each).bytes()).sum();
  }

  private static List<BackupRepository> repositoriesIn(Path path) {
    if (Files.notExists(path)) throw new IllegalArgumentException("there is no " + path);
    if (!Files.isDirectory(path)) return List.of();
    List<BackupRepository> all = BackupRepository.allIn(path);
    if (all.stream().allMatch(repository -> repository.manifests().isEmpty()))
      throw new DirectoryRefusedException("there is no backup in the folder " + path);
    return all;
  }
}
