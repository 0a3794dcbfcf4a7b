package io.gramme.cli.copy.importing;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.core.causality.ImportWriter;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files with which an import or a mirror repeats and continues. Opening locks the directory,
 * and stores a new run number before any version has it.
 */
public final class StateDirectory implements AutoCloseable {

  private static final int FORMAT = 1;
  private static final String LOCK = "lock";
  private static final String NEXT = ".new";
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * How far an interrupted run has come.
   *
   * @param subject the node's data directory, its ring, and the fingerprint of the source
   * @param items the number of the source's items that are finished
   * @param counts their outcomes
   * @param rejectedBytes the size of their lines in {@link RejectedKeys}
   */
  record Position(String subject, long items, JsonNode counts, long rejectedBytes) {

    static final Position START = new Position("", 0, NodeSession.document(), 0);
  }

  private record Stored(int format, long writerId, long run, Position position) {}

  private final Path path;
  private final FileChannel lock;
  private final String stateFile;
  private final SecureRandom random = new SecureRandom();
  private ImportWriter writer;
  private Position position;

  private StateDirectory(Path path, String stateFile, FileChannel lock) throws IOException {
    this.path = path;
    this.lock = lock;
    this.stateFile = stateFile;
    Stored stored =
        read().orElseGet(() -> new Stored(FORMAT, random.nextLong(), 0, Position.START));
    position = stored.position();
    beginRunAfter(new ImportWriter(stored.writerId(), stored.run()));
  }

  /** Opens or creates the directory of an import. */
  static StateDirectory open(Path path) throws IOException {
    return open(path, "import");
  }

  /**
   * Opens or creates a directory.
   *
   * @param command the only command that can use it
   * @throws StoppedException if another command uses it, or it has other files
   */
  public static StateDirectory open(Path path, String command) throws IOException {
    String stateFile = command + ".json";
    Files.createDirectories(path);
    requireOwn(path, stateFile);
    FileChannel lock =
        FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (!acquire(lock))
        throw refused(
            "Another "
                + command
                + " uses "
                + path
                + ". Wait for it, or name another with --state.");
      return new StateDirectory(path, stateFile, lock);
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  private static void requireOwn(Path path, String stateFile) throws IOException {
    if (Files.exists(path.resolve(stateFile))) return;
    try (Stream<Path> files = Files.list(path)) {
      if (files.anyMatch(
          it -> !Set.of(LOCK, stateFile + NEXT, stateFile).contains(it.getFileName().toString())))
        throw refused(path + " is neither empty nor a state directory. Name another with --state.");
    }
  }

  private static boolean acquire(FileChannel lock) throws IOException {
    try {
      return lock.tryLock() != null;
    } catch (OverlappingFileLockException heldByThisProcess) {
      return false;
    }
  }

  private Optional<Stored> read() throws IOException {
    Path file = path.resolve(stateFile);
    if (!Files.exists(file)) return Optional.empty();
    try {
      Stored stored =
          JSON.readerFor(Stored.class)
              .with(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
              .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
              .readValue(Files.readAllBytes(file));
      if (stored != null && stored.format() == FORMAT) return Optional.of(stored);
    } catch (JacksonException damaged) {
      // The sentence below covers it.
    }
    throw refused(file + " is damaged, or belongs to a later version of this program.");
  }

  public Path path() {
    return path;
  }

  public ImportWriter writer() {
    return writer;
  }

  /** Continues with the id of a writer, and stores a higher run number than it has. */
  public void beginRunAfter(ImportWriter earlier) throws IOException {
    writer = earlier.next(Instant.now().getEpochSecond(), random.nextLong());
    store(position);
  }

  Position position() {
    return position;
  }

  BucketClaims claims() throws IOException {
    return new BucketClaims(path.resolve("buckets"));
  }

  /** Replaces the position. A crash leaves the old or the new one. */
  void store(Position next) throws IOException {
    Stored stored = new Stored(FORMAT, writer.writerId(), writer.run(), next);
    Path temporary = path.resolve(stateFile + NEXT);
    Files.write(
        temporary,
        JSON.writeValueAsBytes(stored),
        StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.SYNC);
    Files.move(temporary, path.resolve(stateFile), StandardCopyOption.ATOMIC_MOVE);
    try (FileChannel folder = FileChannel.open(path)) {
      folder.force(true);
    }
    position = next;
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }

  private static StoppedException refused(String sentence) {
    return new StoppedException(Exit.REFUSED, sentence);
  }
}
