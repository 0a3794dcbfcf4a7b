package io.gramme.service.backup.files;

import io.gramme.service.backup.files.BackupManifest.Entry;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.FileThrottle;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * Compares a backup with its manifest, which contains the length and the checksum of every file.
 *
 * @param manifest the manifest file of the backup
 */
public record BackupCheck(Path manifest) {

  /** The maximum number of files that an error text names. It counts the others. */
  private static final int MAX_NAMED = 20;

  /**
   * The result of a check.
   *
   * @param problems the reasons why the backup cannot be restored, one line per file; empty if it
   *     is complete
   * @param unknownFiles files in the repository that no manifest names
   */
  public record Result(BackupManifest backup, List<String> problems, List<Path> unknownFiles) {}

  /**
   * Reads every file completely.
   *
   * @param listener receives the number of bytes of each read
   * @throws DirectoryRefusedException if the manifest is missing or damaged
   * @throws StorageFailedException if a file cannot be read
   */
  public Result run(LongConsumer listener) {
    BackupManifest backup = BackupManifest.read(manifest);
    BackupRepository repository = BackupRepository.of(manifest);
    try {
      return new Result(backup, problems(backup, repository, listener), unknownFiles(repository));
    } catch (IOException e) {
      throw new StorageFailedException("checking " + manifest + ": " + e, e);
    }
  }

  /** Reads every file completely, and returns one line for each that is missing or damaged. */
  static List<String> problems(
      BackupManifest backup, BackupRepository repository, LongConsumer listener)
      throws IOException {
    List<String> problems = new ArrayList<>();
    FileThrottle throttle = new FileThrottle(() -> Long.MAX_VALUE, listener, () -> false);
    for (Entry file : backup.files()) {
      Optional<String> problem = repository.problemWith(file);
      if (problem.isEmpty() && !repository.matchesChecksum(file, throttle))
        problem = Optional.of(BackupRepository.changed(file, repository.fileOf(file.sha256())));
      problem.ifPresent(problems::add);
    }
    return problems;
  }

  /**
   * Checks that every file exists with its length, without reading it.
   *
   * @throws DirectoryRefusedException if a file is missing or has another length; the message names
   *     the files
   */
  static void requireComplete(BackupManifest backup, BackupRepository repository)
      throws IOException {
    List<String> problems = new ArrayList<>();
    for (Entry file : backup.files()) repository.problemWith(file).ifPresent(problems::add);
    if (!problems.isEmpty()) throw refusal(backup, problems);
  }

  static DirectoryRefusedException refusal(BackupManifest backup, List<String> problems) {
    String named = String.join("; ", problems.subList(0, Math.min(MAX_NAMED, problems.size())));
    int others = Math.max(0, problems.size() - MAX_NAMED);
    return new DirectoryRefusedException(
        "the backup "
            + backup.name()
            + " is damaged: "
            + named
            + (others == 0 ? "" : "; and " + others + " more files")
            + ". Restore another backup");
  }

  private static List<Path> unknownFiles(BackupRepository repository) throws IOException {
    Set<String> named = new HashSet<>();
    for (Path each : repository.manifests()) {
      try {
        BackupManifest.read(each).files().forEach(file -> named.add(file.sha256()));
      } catch (DirectoryRefusedException damaged) {
        return List.of();
      }
    }
    if (Files.notExists(repository.files())) return List.of();
    return new DurableFolder(repository.files())
        .files(".*").stream()
            .filter(file -> !named.contains(file.getFileName().toString()))
            .toList();
  }
}
