package io.gramme.cli.copy.riak;

import io.gramme.core.model.Blob;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The types, buckets and keys of a Riak in a file. Riak's lists have no fixed order, and the file
 * gives them one, so that a position stays valid. It exists only if it is complete.
 */
final class KeyFile implements AutoCloseable {

  /** What a name is. A bucket follows its type, and a key its bucket. */
  enum Kind {
    TYPE,
    BUCKET,
    KEY
  }

  record Name(Kind kind, Blob bytes) {}

  private final DataInputStream in;

  KeyFile(Path file) throws IOException {
    in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)));
  }

  /**
   * Writes a file.
   *
   * @param names passes all names to its argument
   */
  static void write(Path file, Consumer<Consumer<Name>> names) throws IOException {
    Path partial = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(file);
    try (FileOutputStream raw = new FileOutputStream(partial.toFile())) {
      DataOutputStream out = new DataOutputStream(new BufferedOutputStream(raw));
      names.accept(name -> write(name, out));
      out.flush();
      raw.getFD().sync();
    }
    Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static void write(Name name, DataOutputStream out) {
    try {
      out.writeByte(name.kind().ordinal());
      out.writeInt(name.bytes().size());
      out.write(name.bytes().bytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static long countKeys(Path file) throws IOException {
    try (KeyFile names = new KeyFile(file)) {
      long keys = 0;
      for (Optional<Name> name = names.next(); name.isPresent(); name = names.next())
        if (name.get().kind() == Kind.KEY) keys++;
      return keys;
    }
  }

  /** The next name; empty at the end. */
  Optional<Name> next() throws IOException {
    int kind = in.read();
    if (kind < 0) return Optional.empty();
    int size = in.readInt();
    byte[] bytes = in.readNBytes(Math.max(0, size));
    if (kind >= Kind.values().length || bytes.length != size)
      throw new IOException("the list of Riak's keys is damaged");
    return Optional.of(new Name(Kind.values()[kind], Blob.wrap(bytes)));
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
