package io.gramme.storage.records;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.storage.entries.EntryKind;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The key of a hint in the engine: target, partition and key. The hints of one target are adjacent.
 */
record HintKey(NodeId target, int partition, Key key) {

  /** Ends the name of the target, which cannot contain this byte. */
  private static final int END = 0;

  HintKey {
    if (partition < 0) throw new IllegalArgumentException("partition " + partition);
  }

  byte[] toBytes() {
    ByteWriter out = begin(EntryKind.HINT, target).writeInt(partition);
    StoredKey.writeKey(out, key);
    return out.toByteArray();
  }

  /** The lower bound of the keys after this one. */
  byte[] next() {
    byte[] bytes = toBytes();
    return Arrays.copyOf(bytes, bytes.length + 1);
  }

  /** The key of the entry that records a pending range repair. */
  static byte[] pendingRepair(NodeId target, int partition) {
    return begin(EntryKind.PENDING_REPAIR, target).writeInt(partition).toByteArray();
  }

  /** The lower bound of the hints of a partition for a target, inclusive. */
  static byte[] firstOf(NodeId target, int partition) {
    return begin(EntryKind.HINT, target).writeInt(partition).toByteArray();
  }

  /** The lower bound of the keys of a kind for a target, inclusive. */
  static byte[] firstOf(EntryKind kind, NodeId target) {
    return begin(kind, target).toByteArray();
  }

  /** The upper bound of the keys of a kind for a target, exclusive. */
  static byte[] endOf(EntryKind kind, NodeId target) {
    byte[] end = firstOf(kind, target);
    end[end.length - 1]++;
    return end;
  }

  /** The lower bound of the keys of a kind for all targets, inclusive. */
  static byte[] firstOf(EntryKind kind) {
    return new byte[] {(byte) kind.letter()};
  }

  /** The upper bound of the keys of a kind for all targets, exclusive. */
  static byte[] endOf(EntryKind kind) {
    return new byte[] {(byte) (kind.letter() + 1)};
  }

  /**
   * Reads a key that {@link #toBytes} wrote.
   *
   * @throws MalformedBytesException if the bytes have another format
   */
  static HintKey fromBytes(byte[] bytes) {
    ByteReader in = ByteReader.of(bytes);
    NodeId target = readTarget(EntryKind.HINT, in);
    return new HintKey(target, readPartition(in), StoredKey.readKey(in));
  }

  /** The target in a key; empty if it is unreadable. */
  static Optional<NodeId> targetOf(EntryKind kind, byte[] key) {
    try {
      return Optional.of(readTarget(kind, ByteReader.of(key)));
    } catch (MalformedBytesException damaged) {
      return Optional.empty();
    }
  }

  /** The partition in a key; empty if it is unreadable. */
  static OptionalInt partitionOf(EntryKind kind, byte[] key) {
    ByteReader in = ByteReader.of(key);
    try {
      readTarget(kind, in);
      return OptionalInt.of(readPartition(in));
    } catch (MalformedBytesException damaged) {
      return OptionalInt.empty();
    }
  }

  private static NodeId readTarget(EntryKind kind, ByteReader in) {
    if (in.readByte() != kind.letter())
      throw new MalformedBytesException("not the key of an entry of the kind " + kind);
    ByteWriter target = ByteWriter.growing(32);
    for (int next = in.readByte(); next != END; next = in.readByte()) target.writeByte(next);
    try {
      return new NodeId(Blob.wrap(target.toByteArray()).text());
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException(e.getMessage());
    }
  }

  private static int readPartition(ByteReader in) {
    int partition = in.readInt();
    if (partition < 0) throw new MalformedBytesException("partition " + partition);
    return partition;
  }

  private static ByteWriter begin(EntryKind kind, NodeId target) {
    return ByteWriter.growing(96)
        .writeByte(kind.letter())
        .writeRaw(target.value().getBytes(StandardCharsets.US_ASCII))
        .writeByte(END);
  }
}
