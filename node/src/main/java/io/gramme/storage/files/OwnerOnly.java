package io.gramme.storage.files;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The permissions of a node's files: only the owner can read and write them, whatever the umask.
 * File systems without POSIX permissions keep their own.
 */
public final class OwnerOnly {

  private static final Logger LOG = LoggerFactory.getLogger(OwnerOnly.class);

  private static final boolean HAS_PERMISSIONS =
      FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

  private static final Set<PosixFilePermission> OF_OWNER =
      PosixFilePermissions.fromString("rwx------");

  private OwnerOnly() {}

  /** The attributes of a new file. */
  public static FileAttribute<?>[] file() {
    return attributes("rw-------");
  }

  /** Creates a directory if there is none. Parents that are missing get the usual permissions. */
  public static void createDirectory(Path directory) throws IOException {
    if (Files.isDirectory(directory)) return;
    Path parent = directory.toAbsolutePath().getParent();
    if (parent != null) Files.createDirectories(parent);
    Files.createDirectory(directory, attributes("rwx------"));
  }

  /** Lets all users read a file without a secret, or list a directory. */
  public static void shareForReading(Path path) throws IOException {
    if (!HAS_PERMISSIONS) return;
    Files.setPosixFilePermissions(
        path, PosixFilePermissions.fromString(Files.isDirectory(path) ? "rwxr-xr-x" : "rw-r--r--"));
  }

  /**
   * Removes the permissions of other users from a directory and its content. Links are not
   * followed. If the system refuses, the node logs it and continues: an operator may own the
   * directory and grant access by other means.
   */
  public static void restrict(Path directory) throws IOException {
    if (!HAS_PERMISSIONS) return;
    Restriction restriction = new Restriction();
    Files.walkFileTree(directory.toRealPath(), restriction);
    if (restriction.refused > 0)
      LOG.warn(
          "Other users may be able to read {}: the system refuses to change the permissions of {}"
              + " entries, the first one is {}. Its owner can run: chmod -R go= {}",
          directory,
          restriction.refused,
          restriction.first,
          directory);
  }

  private static FileAttribute<?>[] attributes(String permissions) {
    if (!HAS_PERMISSIONS) return new FileAttribute<?>[0];
    return new FileAttribute<?>[] {
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
    };
  }

  private static final class Restriction extends SimpleFileVisitor<Path> {

    private int refused;
    private Path first;

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
      restrict(directory);
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (!attributes.isSymbolicLink()) restrict(file);
      return FileVisitResult.CONTINUE;
    }

    /** For example {@code lost+found}, which only root can list. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
      return FileVisitResult.CONTINUE;
    }

    private void restrict(Path path) {
      try {
        Set<PosixFilePermission> now = Files.getPosixFilePermissions(path);
        if (OF_OWNER.containsAll(now)) return;
        Set<PosixFilePermission> left = EnumSet.copyOf(OF_OWNER);
        left.retainAll(now);
        Files.setPosixFilePermissions(path, left);
      } catch (IOException e) {
        if (Files.notExists(path)) return;
        if (refused == 0) first = path;
        refused++;
      }
    }
  }
}
