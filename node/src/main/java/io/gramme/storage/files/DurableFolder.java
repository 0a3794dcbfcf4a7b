package io.gramme.storage.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A folder whose changes can be synced to disk. */
public record DurableFolder(Path path) {

  private static final Comparator<Path> BY_NUMBER =
      Comparator.<Path>comparingInt(file -> file.getFileName().toString().length())
          .thenComparing(file -> file.getFileName().toString());

  /**
   * Syncs created, renamed and deleted entries. On Windows, which cannot open folders, this has no
   * effect.
   */
  public void sync() throws IOException {
    if (System.getProperty("os.name").startsWith("Windows")) return;
    try (FileChannel folder = FileChannel.open(path, StandardOpenOption.READ)) {
      folder.force(true);
    }
  }

  /** Syncs the folder and the content of its files. */
  public void syncAll() throws IOException {
    syncFiles(".*");
  }

  /** Syncs the folder and the files whose complete name matches. An engine may be using them. */
  public void syncFiles(String namePattern) throws IOException {
    for (Path file : files(namePattern)) {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        channel.force(true);
      } catch (NoSuchFileException deleted) {
        // An engine deletes a file only after it has synced the content elsewhere.
      }
    }
    sync();
  }

  /** The regular files whose complete name matches. Numbered files are sorted by number. */
  public List<Path> files(String namePattern) throws IOException {
    Pattern names = Pattern.compile(namePattern);
    try (Stream<Path> entries = Files.list(path)) {
      return entries
          .filter(file -> names.matcher(file.getFileName().toString()).matches())
          .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
          .sorted(BY_NUMBER)
          .toList();
    }
  }

  public boolean exists() {
    return Files.isDirectory(path);
  }

  /**
   * Deletes the folder and its content. Only for folders that this process created and does not
   * use.
   */
  public void delete() throws IOException {
    if (!exists()) return;
    Files.walkFileTree(
        path,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.delete(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path folder, IOException failure)
              throws IOException {
            if (failure != null) throw failure;
            Files.delete(folder);
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
