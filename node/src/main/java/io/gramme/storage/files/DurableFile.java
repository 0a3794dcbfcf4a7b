package io.gramme.storage.files;

import com.google.common.primitives.Ints;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;

/**
 * A small file that is replaced as a whole. After a crash it contains the old or the new text, and
 * after {@link #replace} has returned, the new one.
 */
public record DurableFile(Path path) {

  public boolean exists() {
    return Files.exists(path);
  }

  public String text() throws IOException {
    return Files.readString(path, StandardCharsets.UTF_8);
  }

  /** The number that the file contains; empty if it is missing or contains other bytes. */
  public Optional<Integer> number() throws IOException {
    if (!exists()) return Optional.empty();
    return Optional.ofNullable(
        Ints.tryParse(Files.readString(path, StandardCharsets.ISO_8859_1).strip()));
  }

  /** Writes a temporary file, syncs it, renames it, and syncs the folder. */
  public void replace(String text) throws IOException {
    Path fresh = path.resolveSibling(path.getFileName() + ".new");
    try (FileChannel file =
        FileChannel.open(
            fresh,
            Set.of(
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE),
            OwnerOnly.file())) {
      ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
      while (bytes.hasRemaining()) file.write(bytes);
      file.force(true);
    }
    Files.move(fresh, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    new DurableFolder(path.toAbsolutePath().getParent()).sync();
  }
}
