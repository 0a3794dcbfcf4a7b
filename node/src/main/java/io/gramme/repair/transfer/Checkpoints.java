package io.gramme.repair.transfer;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.ring.RingId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The checkpoint files of a node's transfers, and the flag with which an operator pauses them. Each
 * file is replaced atomically. The files are not synced: after the loss of a file, the transfer
 * starts again. The records before a checkpoint are always synced first.
 *
 * <p>Every method throws {@link UncheckedIOException} after a disk error.
 *
 * @param folder created on first use
 */
public record Checkpoints(Path folder) {

  private static final int FORMAT = 1;
  private static final String PREFIX = "partition-";
  private static final String PAUSED = "paused";

  /**
   * Reads the checkpoint of a partition; {@link Checkpoint#START} if there is no valid file for
   * this ring version.
   */
  Checkpoint read(int partition, RingId of) {
    try {
      Path file = file(partition);
      if (!Files.exists(file)) return Checkpoint.START;
      return decoded(Files.readAllBytes(file), of).orElse(Checkpoint.START);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void write(int partition, RingId of, Checkpoint checkpoint) {
    try {
      Files.createDirectories(folder);
      Path newFile = folder.resolve(PREFIX + partition + ".new");
      Files.write(newFile, encoded(of, checkpoint));
      Files.move(
          newFile,
          file(partition),
          StandardCopyOption.ATOMIC_MOVE,
          StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void delete(int partition) {
    try {
      Files.deleteIfExists(file(partition));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Deletes the checkpoints of all other ring versions. */
  void deleteOthers(RingId of) {
    if (!Files.isDirectory(folder)) return;
    try (Stream<Path> files = Files.list(folder)) {
      List<Path> all =
          files.filter(file -> file.getFileName().toString().startsWith(PREFIX)).toList();
      for (Path file : all) {
        if (decoded(Files.readAllBytes(file), of).isEmpty()) Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean isPaused() {
    return Files.exists(folder.resolve(PAUSED));
  }

  void setPaused(boolean paused) {
    try {
      Files.createDirectories(folder);
      if (paused) Files.write(folder.resolve(PAUSED), new byte[0]);
      else Files.deleteIfExists(folder.resolve(PAUSED));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path file(int partition) {
    return folder.resolve(PREFIX + partition);
  }

  private static byte[] encoded(RingId of, Checkpoint checkpoint) {
    ByteWriter out = ByteWriter.growing(128);
    out.writeByte(FORMAT).writeText(of.hex()).writeBlob(checkpoint.last());
    out.writeBoolean(checkpoint.isEnd());
    out.writeVarLong(checkpoint.keys()).writeVarLong(checkpoint.bytes());
    byte[] body = out.toByteArray();
    return ByteWriter.growing(body.length + Long.BYTES)
        .writeLong(checksum(body))
        .writeRaw(body)
        .toByteArray();
  }

  private static Optional<Checkpoint> decoded(byte[] bytes, RingId of) {
    try {
      ByteReader whole = ByteReader.of(bytes);
      long checksum = whole.readLong();
      byte[] body = whole.readRest().bytes();
      if (checksum != checksum(body)) return Optional.empty();
      ByteReader in = ByteReader.of(body);
      if (in.readByte() != FORMAT || !in.readText().equals(of.hex())) return Optional.empty();
      return Optional.of(
          new Checkpoint(in.readBlob(), in.readBoolean(), in.readVarLong(), in.readVarLong()));
    } catch (MalformedBytesException e) {
      return Optional.empty();
    }
  }

  private static long checksum(byte[] body) {
    CRC32C sum = new CRC32C();
    sum.update(body);
    return sum.getValue();
  }
}
