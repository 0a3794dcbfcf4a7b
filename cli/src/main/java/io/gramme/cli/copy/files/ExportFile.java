package io.gramme.cli.copy.files;

import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.config.TextFile;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.documents.Documents;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.OwnerOnly;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPOutputStream;

/**
 * A file as the target of an export. The lines go to {@code FILE.partial}, which takes the name of
 * the file at the end. After each synced part, {@code FILE.position} stores its end, and another
 * run discards what follows it. Each part is a member of gzip, so a packed file continues too.
 */
final class ExportFile implements ExportTarget {

  /**
   * What an export contains. A run continues only an export of the same subject.
   *
   * @param versions see {@link ExportSource#versions}
   * @param selection the types, the buckets and the format as a text
   */
  record Subject(List<String> versions, String selection) {}

  /** The document in {@code FILE.position}. Bucket and key are percent-encoded. */
  private record Checkpoint(
      String ring,
      String selection,
      String began,
      long bytes,
      long keys,
      long leftOut,
      String type,
      String bucket,
      String key) {

    Position position() {
      return new Position(
          new Key(new Bucket(type, PercentCode.decode(bucket)), PercentCode.decode(key)),
          keys,
          leftOut);
    }
  }

  private final Path path;
  private final Path partial;
  private final DurableFile checkpoint;
  private final Subject subject;
  private final FileChannel channel;
  private Optional<Position> start = Optional.empty();
  private String began = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
  private boolean isRenamed;

  private ExportFile(Path path, Subject subject) throws IOException {
    this.path = path;
    this.partial = Path.of(path + ".partial");
    this.checkpoint = new DurableFile(Path.of(path + ".position"));
    this.subject = subject;
    this.channel =
        FileChannel.open(
            partial, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), OwnerOnly.file());
  }

  /** Opens the file, and reports whether it continues an earlier run. */
  static ExportFile open(Path path, Subject subject, Console console) {
    try {
      ExportFile file =
          new ExportFile(
              Files.isSymbolicLink(path) && Files.exists(path) ? path.toRealPath() : path, subject);
      try {
        file.resume(console);
        return file;
      } catch (IOException e) {
        file.channel.close();
        throw e;
      }
    } catch (IOException e) {
      throw failed(path, e);
    }
  }

  private void resume(Console console) throws IOException {
    if (channel.tryLock() == null) throw new IOException("another export writes it");
    long size = channel.size();
    Optional<Checkpoint> last =
        lastCheckpoint()
            .filter(it -> it.bytes() <= size && it.selection().equals(subject.selection()))
            .filter(it -> subject.versions().contains(it.ring()));
    if (last.isPresent()) {
      start = last.map(Checkpoint::position);
      began = last.get().began();
      console.errorLine(
          "Continues the export of %s behind %d keys. To begin again, delete %s."
              .formatted(began, last.get().keys(), partial));
    } else {
      Files.deleteIfExists(checkpoint.path());
      if (size > 0)
        console.errorLine(
            "%s is not a part of this export, which begins again.".formatted(partial));
    }
    long end = last.map(Checkpoint::bytes).orElse(0L);
    channel.truncate(end).position(end);
  }

  private Optional<Checkpoint> lastCheckpoint() throws IOException {
    if (!checkpoint.exists()) return Optional.empty();
    return Documents.parse(Files.readAllBytes(checkpoint.path()))
        .flatMap(tree -> Documents.tryRead(tree, Checkpoint.class));
  }

  @Override
  public Optional<Position> start() {
    return start;
  }

  @Override
  public void write(byte[] lines, Position position) {
    Key key = position.lastKey();
    try {
      append(lines);
      Checkpoint next =
          new Checkpoint(
              subject.versions().get(0),
              subject.selection(),
              began,
              channel.position(),
              position.keys(),
              position.leftOut(),
              key.bucket().type(),
              PercentCode.encode(key.bucket().name()),
              PercentCode.encode(key.name()));
      checkpoint.replace(Documents.tree(next).toString());
    } catch (IOException e) {
      throw failed(partial, e);
    }
  }

  @Override
  public void finish(byte[] lines) {
    try {
      append(lines);
      Files.move(partial, path, StandardCopyOption.ATOMIC_MOVE);
      isRenamed = true;
      Files.deleteIfExists(checkpoint.path());
      new DurableFolder(path.toAbsolutePath().getParent()).sync();
    } catch (IOException e) {
      throw failed(path, e);
    }
  }

  private void append(byte[] lines) throws IOException {
    boolean isPacked = path.toString().toLowerCase(Locale.ROOT).endsWith(".gz");
    Channels.newOutputStream(channel).write(isPacked ? packed(lines) : lines);
    channel.force(true);
  }

  private static byte[] packed(byte[] lines) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write(lines);
    }
    return packed.toByteArray();
  }

  @Override
  public String advice() {
    return "The export is not complete, so %s was not written. Repeat the command to continue."
        .formatted(path);
  }

  @Override
  public void close() {
    try (channel) {
      if (!isRenamed && channel.size() == 0) Files.delete(partial);
    } catch (IOException e) {
      throw failed(partial, e);
    }
  }

  private static StoppedException failed(Path file, IOException failure) {
    return new StoppedException(
        Exit.REFUSED, file + " cannot be written: " + TextFile.cause(file, failure) + ".");
  }
}
