package io.gramme.cli.copy.importing;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** The file with one line of JSON for each item that the last import has not copied. */
final class RejectedKeys implements AutoCloseable {

  private final Path state;
  private final FileChannel file;

  RejectedKeys(Path state) throws IOException {
    this.state = state;
    file = FileChannel.open(fileIn(state), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  static Path fileIn(Path state) {
    return state.resolve("rejected.jsonl");
  }

  /** Copies the lines into a numbered file, unless the latest one has them; empty without lines. */
  Optional<Path> archive() throws IOException {
    if (size() == 0) return Optional.empty();
    int last = 0;
    while (Files.exists(numbered(last + 1))) last++;
    if (last > 0 && Files.mismatch(numbered(last), fileIn(state)) < 0)
      return Optional.of(numbered(last));
    Path copy = Files.copy(fileIn(state), numbered(last + 1));
    try (FileChannel written = FileChannel.open(copy, StandardOpenOption.WRITE)) {
      written.force(true);
    }
    return Optional.of(copy);
  }

  private Path numbered(int number) {
    return state.resolve("rejected-" + number + ".jsonl");
  }

  /** Keeps the lines of the items that a run does not repeat. */
  void keep(long bytes) throws IOException {
    file.truncate(bytes).position(file.size());
  }

  void add(Outcome outcome) throws IOException {
    ByteBuffer line = StandardCharsets.UTF_8.encode(outcome.document() + "\n");
    while (line.hasRemaining()) file.write(line);
  }

  long size() throws IOException {
    return file.size();
  }

  /** Makes the lines durable. A position must not outlive them. */
  void sync() throws IOException {
    file.force(true);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
