package io.gramme.cli.feed;

import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.StoppedException;
import io.gramme.config.TextFile;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file with the cursor of one consumer. It is missing or empty before the first call, and has
 * the word {@code listing} while the output lacks a part of the keys. A crash leaves the old or the
 * new content.
 */
final class CursorFile {

  private static final String LISTING = "listing";

  /** A program such as jq adds quotes. */
  private static final Pattern CONTENT =
      Pattern.compile("[\\s\\h]*(\"?)([A-Za-z0-9_=+/-]*)\\1[\\s\\h]*");

  private final Path path;
  private final FileChannel lock;
  private String content = "";

  private CursorFile(Path path, FileChannel lock) {
    this.path = path;
    this.lock = lock;
  }

  /**
   * Locks and reads a file. Each write replaces it, so the lock is on another file beside it.
   *
   * @throws IllegalArgumentException if it cannot be used, or has other content
   * @throws StoppedException if another command uses it
   */
  static CursorFile open(Path named) {
    try {
      if (Files.exists(named) && !Files.isRegularFile(named))
        throw new IllegalArgumentException("--cursor needs a regular file, not '" + named + "'");
      Path path = Files.exists(named) ? named.toRealPath() : named;
      Path beside = path.resolveSibling(path.getFileName() + ".lock");
      CursorFile file =
          new CursorFile(
              path, FileChannel.open(beside, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
      try {
        file.acquire();
        if (Files.exists(path)) file.read();
        return file;
      } catch (IOException | RuntimeException e) {
        file.close();
        throw e;
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(unwritable(named, e), e);
    }
  }

  private void acquire() throws IOException {
    try {
      if (lock.tryLock() != null) return;
    } catch (OverlappingFileLockException heldByThisProcess) {
      // The sentence below covers it.
    }
    throw new StoppedException(
        Exit.REFUSED, "Another command uses " + path + ". Each consumer needs its own file.");
  }

  private void read() {
    Matcher text = CONTENT.matcher(TextFile.read(path).text());
    if (!text.matches())
      throw new IllegalArgumentException(
          path + " must have only one line with a cursor. To resynchronize, name a new file");
    content = text.group(2);
  }

  /** Returns the cursor; empty before the first call, and during a list. */
  Optional<String> cursor() {
    return content.isEmpty() || isListing() ? Optional.empty() : Optional.of(content);
  }

  /** Whether a list of all keys has begun, and has not ended. */
  boolean isListing() {
    return content.equals(LISTING);
  }

  void storeListing() {
    store(LISTING);
  }

  /**
   * Replaces the content.
   *
   * @throws StoppedException if the file cannot be written
   */
  void store(String cursor) {
    try {
      new DurableFile(path).replace(cursor + "\n");
      content = cursor;
    } catch (IOException e) {
      throw new StoppedException(Exit.REFUSED, unwritable(path, e));
    }
  }

  private static String unwritable(Path path, IOException failure) {
    return path + " cannot be written: " + TextFile.cause(path, failure);
  }

  void close() {
    try {
      lock.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
