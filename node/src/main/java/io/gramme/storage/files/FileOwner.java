package io.gramme.storage.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The user and the group of a file. Only its owner can read the files of a node, so a command of
 * root must not leave files of root in the directories of the node's user.
 */
public record FileOwner(int user, int group) {

  private static final boolean HAS_OWNERS =
      FileSystems.getDefault().supportedFileAttributeViews().contains("unix");

  private static final String USER = "unix:uid";
  private static final String GROUP = "unix:gid";

  /** The owner of a file, or of the target of a link; empty if the system has no owners. */
  public static Optional<FileOwner> of(Path file) throws IOException {
    if (!HAS_OWNERS) return Optional.empty();
    return Optional.of(
        new FileOwner(
            (Integer) Files.getAttribute(file, USER), (Integer) Files.getAttribute(file, GROUP)));
  }

  public boolean isRoot() {
    return user == 0;
  }

  /** Makes this the owner of a file. A link is not followed. Only root may do that. */
  public void receive(Path file) throws IOException {
    Files.setAttribute(file, USER, user, LinkOption.NOFOLLOW_LINKS);
    Files.setAttribute(file, GROUP, group, LinkOption.NOFOLLOW_LINKS);
  }

  /**
   * Like {@link #receive}, also for the content of a folder. A folder changes after its content, so
   * that the new owner cannot replace an entry meanwhile.
   */
  public void receiveAll(Path path) throws IOException {
    try (Stream<Path> all = Files.walk(path)) {
      for (Path each : all.sorted(Comparator.reverseOrder()).toList()) receive(each);
    }
  }

  /**
   * The text of a failure for operators. For a denied access, it names the owner and the repair.
   *
   * @param directory the directory that the user of this process needs
   */
  public static String explain(IOException failure, Path directory) {
    if (!(failure instanceof AccessDeniedException denied)) return failure.toString();
    String user = System.getProperty("user.name");
    return "the user %1$s has no permission for %2$s%3$s. If the node runs as %1$s, run as root: %4$s"
        .formatted(
            user,
            denied.getFile(),
            ownerIn(Path.of(denied.getFile()).toAbsolutePath()),
            "mkdir -p %2$s && chown -R %1$s: %2$s".formatted(user, directory));
  }

  /** The owner of the file, or of the nearest folder that this user can see. */
  private static String ownerIn(Path file) {
    for (Path at = file; at != null; at = at.getParent()) {
      try {
        return " (the owner of " + at + " is " + Files.getOwner(at).getName() + ")";
      } catch (IOException hidden) {
        // Its folder is the obstacle.
      }
    }
    return "";
  }
}
