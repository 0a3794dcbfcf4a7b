package io.gramme.storage.entries;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.storage.records.StoredKey;

/**
 * The kinds of entries in a database, with the format of their keys. The format is permanent.
 *
 * <pre>
 * database of a node    key                                                    value
 *   counted             partition 'c'                                          start
 *   expiry              partition 'e' millis key                               nothing
 *   index               partition 'i' replicas hash key                        digest
 *   former leaf         partition 'l' replicas leaf                            hash
 *   record              partition 'r' key                                      record
 *   tombstone           partition 't' millis key                               nothing
 *   voter               partition 'v'                                          ceiling permit
 *   former term         partition 'x' type bucket index term name              expiry
 *   built               partition 'z'                                          start
 *   stop                partition, the letter before a kind, nothing or 0      nothing
 *   change              NODE 'C' id start counter                              millis name
 *   end of a log        NODE 'C' id 255, nothing or 0                          nothing
 *   declared            NODE 'F' type bucket                                   fields unbuilt
 *   log head            NODE 'H' type bucket                                   id permit trimmed refill
 *   log label           NODE 'L' id                                            type bucket
 *   log starts          NODE 'S'                                               positions
 *   term                NODE 'X' type bucket index term name partition         expiry
 * database of hints
 *   hint                'h' target 0 partition key                             millis record
 *   pending repair      'o' target 0 partition                                 nothing
 * both
 *   dead                255 'd' section                                        from to bytes
 * </pre>
 *
 * <p>Partition, leaf and start have four bytes, the number of replicas has one. Hash, digest,
 * milliseconds, ceiling, permit, id and counter have eight. All are big-endian, so the entries sort
 * by number. The target is ASCII. {@link StoredKey} describes the key, {@link
 * io.gramme.core.causality.LocalRecord} the record. Each value has a {@link ChecksummedValue
 * checksum}.
 *
 * <p>The letter before a kind of a partition belongs to its {@linkplain DeadRanges stops}, so no
 * two kinds are neighbors. A stop among the records would be read as a damaged record.
 */
public enum EntryKind {
  /** The last start in which the hash trees of the partition were rebuilt from its records. */
  COUNTED('c'),
  /** An entry for each record with expiring values, by the earliest expiry. */
  EXPIRY('e'),
  /** An entry for each record: its hash tree, its position in the tree, and its digest. */
  INDEX('i'),
  /** A leaf of a hash tree, as version 0.6 stores it. Nothing reads it. */
  FORMER_LEAF('l'),
  /** The record of a key. */
  RECORD('r'),
  /** An entry for each record that contains only tombstones, by the time of the latest one. */
  TOMBSTONE('t'),
  /** The ceiling of the partition's promises, and the permit under which the replica votes. */
  VOTER('v'),
  /** An entry for each term of a record in a secondary index, with its latest expiry. */
  TERM('X'),
  /** A term as version 0.2 stores it. No query reads it, and a build deletes it. */
  FORMER_TERM('x'),
  /** The start in which the terms of the partition became complete. */
  BUILT('z'),
  /** The indexes on fields that the terms of a type or bucket follow. */
  DECLARED('F'),

  /** An entry of a change log: the record of a key has changed. */
  CHANGE('C'),
  /** The current change log of a bucket. */
  LOG_HEAD('H'),
  /** An entry for each change log, also for one that has ended: its bucket. */
  LOG_LABEL('L'),
  /** The latest starts that have used the change logs. */
  LOG_STARTS('S'),
  /** A hint. */
  HINT('h'),
  /** A partition in which another node missed a write without a hint. */
  PENDING_REPAIR('o'),
  /** The deleted entries of a section that no compaction has removed; see {@link DeadRanges}. */
  DEAD('d');

  /**
   * The number that change logs and terms have in place of a partition. They follow all partitions.
   */
  public static final int NODE = Integer.MAX_VALUE;

  private static final int PARTITION_BYTES = Integer.BYTES;

  private final int letter;

  EntryKind(char letter) {
    this.letter = letter;
  }

  /** The byte that identifies the kind. */
  public int letter() {
    return letter;
  }

  /** Whether a key in the database of a node has this kind. */
  public boolean isKindOf(byte[] key) {
    return key.length > PARTITION_BYTES && key[PARTITION_BYTES] == letter;
  }

  /** Writes the start of a key. */
  public ByteWriter begin(int partition) {
    return ByteWriter.growing(64).writeInt(partition).writeByte(letter);
  }

  /** The lower bound of the keys of this kind in a partition, inclusive. */
  public byte[] firstOf(int partition) {
    return begin(partition).toByteArray();
  }

  /** The upper bound of the keys of this kind in a partition, exclusive. */
  public byte[] endOf(int partition) {
    return ByteWriter.growing(8).writeInt(partition).writeByte(letter + 1).toByteArray();
  }

  /**
   * Reads the start of a key that {@link #begin} wrote, and returns the partition.
   *
   * @throws MalformedBytesException if the key has another kind
   */
  public int readPartition(ByteReader in) {
    int partition = in.readInt();
    if (partition < 0 || in.readByte() != letter)
      throw new MalformedBytesException("not the key of an entry of the kind " + name());
    return partition;
  }
}
