package io.gramme.service.backup.files;

import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.FileOwner;
import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory into which a backup is restored. It can be the mount point of a disk, so it is
 * never moved or deleted, and the entries of the file system stay as they are.
 *
 * @param existing the directory, or its nearest parent that existed before the restore
 */
record RestoreTarget(Path root, Path existing) {

  /** The entries that file systems and storage servers create at the top of a volume. */
  static final Set<String> OF_FILE_SYSTEM =
      Set.of(
          "lost+found",
          ".snapshot",
          ".snapshots",
          ".zfs",
          "aquota.user",
          "aquota.group",
          ".fseventsd",
          ".Spotlight-V100",
          ".Trashes");

  private static final Logger LOG = LoggerFactory.getLogger(RestoreTarget.class);
  private static final String MARKER = "restoring";
  private static final int MAX_NAMED = 5;

  /**
   * Creates the directory, or deletes the files of an interrupted restore in it.
   *
   * @throws DirectoryRefusedException if it has other content
   */
  static RestoreTarget prepare(Path root) throws IOException {
    Path existing = absolute(root);
    while (Files.notExists(existing)) existing = existing.getParent();
    RestoreTarget target = new RestoreTarget(root, existing);
    OwnerOnly.createDirectory(root);
    if (Files.exists(target.marker()) && Files.notExists(root.resolve("identity"))) target.clear();
    target.requireEmpty();
    OwnerOnly.restrict(root);
    return target;
  }

  /** The file that exists during a restore. */
  Path marker() {
    return root.resolve(MARKER);
  }

  private void requireEmpty() throws IOException {
    List<Path> entries = entries();
    if (entries.isEmpty()) return;
    String named =
        entries.stream()
            .limit(MAX_NAMED)
            .map(each -> each.getFileName().toString())
            .collect(Collectors.joining(", "));
    throw new DirectoryRefusedException(
        root
            + " is not empty: it contains "
            + named
            + (entries.size() > MAX_NAMED ? " and more" : "")
            + ". Move its content away, or restore into another directory");
  }

  /** The entries that do not belong to the file system. */
  List<Path> entries() throws IOException {
    try (Stream<Path> all = Files.list(root)) {
      return all.filter(each -> !OF_FILE_SYSTEM.contains(each.getFileName().toString()))
          .sorted()
          .toList();
    }
  }

  /**
   * Gives the files to the user of the node, or logs the command for that. That user is the owner
   * of the directory. A new directory or mount point belongs to root, and then it is the owner of
   * the parent.
   */
  void handOver() throws IOException {
    Optional<FileOwner> own = FileOwner.of(marker());
    if (own.isEmpty()) return;
    Optional<FileOwner> user = userOf(existing);
    if (user.isEmpty() && own.get().isRoot() && existing.equals(absolute(root)))
      user = userOf(existing.resolve("..").normalize());
    if (user.isEmpty() ? !own.get().isRoot() : user.get().user() == own.get().user()) return;
    if (user.isPresent() && isGivenTo(user.get())) return;
    LOG.warn(
        "The restored files belong to {}. If the node runs as another user, run first: chown -R"
            + " USER: {}",
        Files.getOwner(marker()).getName(),
        root);
  }

  private boolean isGivenTo(FileOwner user) throws IOException {
    try {
      for (Path each : entries()) user.receiveAll(each);
      user.receive(root.toRealPath());
      for (Path created = absolute(root); !created.equals(existing); created = created.getParent())
        user.receive(created);
      return true;
    } catch (FileSystemException notPermitted) {
      return false;
    }
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }

  private static Optional<FileOwner> userOf(Path folder) throws IOException {
    return FileOwner.of(folder).filter(owner -> !owner.isRoot());
  }

  /**
   * Deletes the restored files, and the marker last. After a crash the marker shows that the rest
   * belongs to a restore.
   */
  void clear() throws IOException {
    for (Path each : entries()) {
      if (each.equals(marker())) continue;
      if (Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS)) new DurableFolder(each).delete();
      else Files.deleteIfExists(each);
    }
    Files.deleteIfExists(marker());
  }
}
