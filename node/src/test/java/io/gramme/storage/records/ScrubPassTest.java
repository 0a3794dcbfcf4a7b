package io.gramme.storage.records;

import static io.gramme.storage.Cart.deleted;
import static io.gramme.storage.Cart.expiring;
import static io.gramme.storage.Cart.holding;
import static io.gramme.storage.Cart.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.storage.Answer;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A scrub finds and corrects entries that differ from the records. */
class ScrubPassTest {

  private static final int PARTITION = 3;
  private static final int RECORDS = 20;
  private static final Key VALUE = key(4);
  private static final Key DELETED = key(15);
  private static final Key EXPIRING = key(19);

  private final Scratch scratch = Scratch.create();
  private final DataDirectory directory =
      TestDirectory.at(
              scratch.at("data"), EngineContract.SMALL.withEngine(EngineChoice.LEVELDB_JNI))
          .open();
  private final Store store = directory.store(PARTITION);

  /**
   * A planted difference.
   *
   * @param entries the minimum number of entries that the scrub corrects
   */
  record Fault(String name, int entries, List<EntryChange> changes) {
    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Fault> faults() {
    IndexKey index = indexOf(VALUE, 3);
    TimeIndexKey tombstone = new TimeIndexKey(EntryKind.TOMBSTONE, PARTITION, 15, DELETED);
    TimeIndexKey expiry = new TimeIndexKey(EntryKind.EXPIRY, PARTITION, 1_019, EXPIRING);
    EntryChange.Put noDigest = ChecksummedValue.ofLong(5).under(index.toBytes());
    return Stream.of(
        new Fault("a wrong digest", 1, List.of(noDigest)),
        new Fault("a missing index entry", 1, List.of(delete(index.toBytes()))),
        new Fault("a damaged index entry", 1, List.of(garbage(index.toBytes()))),
        new Fault(
            "an index entry without a record",
            1,
            List.of(ChecksummedValue.ofLong(9).under(indexOf(key(99), 3).toBytes()))),
        new Fault(
            "an index entry for another number of replicas",
            1,
            List.of(ChecksummedValue.ofLong(9).under(indexOf(VALUE, 2).toBytes()))),
        new Fault("a missing tombstone", 1, List.of(delete(tombstone.toBytes()))),
        new Fault("a damaged tombstone", 1, List.of(garbage(tombstone.toBytes()))),
        new Fault(
            "a tombstone of another time",
            1,
            List.of(
                ChecksummedValue.NOTHING.under(
                    new TimeIndexKey(EntryKind.TOMBSTONE, PARTITION, 14, DELETED).toBytes()))),
        new Fault(
            "a tombstone of a value",
            1,
            List.of(
                ChecksummedValue.NOTHING.under(
                    new TimeIndexKey(EntryKind.TOMBSTONE, PARTITION, 4, VALUE).toBytes()))),
        new Fault("a missing expiry", 1, List.of(delete(expiry.toBytes()))),
        new Fault("a damaged expiry", 1, List.of(garbage(expiry.toBytes()))),
        new Fault(
            "an expiry of what does not expire",
            1,
            List.of(
                ChecksummedValue.NOTHING.under(
                    new TimeIndexKey(EntryKind.EXPIRY, PARTITION, 4, VALUE).toBytes()))),
        new Fault(
            "a record that vanished",
            2,
            List.of(
                delete(new StoredKey(PARTITION, VALUE).toBytes()),
                delete(new StoredKey(PARTITION, DELETED).toBytes()))));
  }

  @BeforeEach
  void fill() {
    for (int i = 0; i < RECORDS; i++) {
      LocalRecord record = i < 10 ? holding(i, i % 2 == 0 ? 3 : 5) : deleted(i, 3);
      if (key(i).equals(EXPIRING)) record = expiring(i, 3);
      Answer answer = new Answer();
      store.put(key(i), LocalRecord.NONE, record, Durability.OS, answer);
      assertThat(answer.await()).isEqualTo(Answer.STORED);
    }
    directory.repairs().complete(1);
  }

  @AfterEach
  void clean() {
    directory.close();
    scratch.close();
  }

  @Test
  void changesNothingWhenEntriesAreCorrect() {
    for (int limit : List.of(1, 3, 1000)) {
      ScrubResult all = scrubAll(limit);
      assertThat(all.repaired()).isZero();
      assertThat(all.removed()).isEmpty();
      assertThat(all.entries()).isGreaterThanOrEqualTo(2 * RECORDS);
    }
    assertThat(directory.repairs().pending()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("faults")
  void correctsEntryThatDiffersFromRecord(Fault fault) {
    plant(fault.changes());
    ScrubResult all = scrubAll(3);
    assertThat(all.repaired()).isGreaterThanOrEqualTo(fault.entries());
    assertThat(all.removed()).isEmpty();
    Audit.check(directory, PARTITION);
    assertThat(scrubAll(3).repaired()).isZero();
  }

  @ParameterizedTest
  @MethodSource("faults")
  void correctsEntryDuringRecount(Fault fault) {
    plant(fault.changes());
    assertThat(store.recount()).isGreaterThanOrEqualTo(fault.entries());
    Audit.check(directory, PARTITION);
    assertThat(store.recount()).isZero();
  }

  @Test
  void removesDamagedRecordAndRequiresRepair() {
    long incarnation = directory.incarnation();
    byte[] badKey = EntryKind.RECORD.begin(PARTITION).writeByte(0).writeByte(7).toByteArray();
    plant(
        List.of(
            garbage(new StoredKey(PARTITION, VALUE).toBytes()),
            garbage(new StoredKey(PARTITION, DELETED).toBytes()),
            garbage(badKey)));
    assertThatThrownBy(() -> store.get(VALUE)).isInstanceOf(StoreDamagedException.class);
    directory.repairs().complete(1);
    assertThat(scrubAll(3).removed())
        .containsExactly("000000037200" + "07", VALUE.path(), DELETED.path());
    assertThat(store.get(VALUE)).isEqualTo(LocalRecord.NONE);
    assertThat(directory.repairs().pending()).containsExactly(1);
    assertThat(directory.incarnation()).isNotEqualTo(incarnation);
    Audit.check(directory, PARTITION);
    assertThat(scrubAll(3).repaired()).isZero();
  }

  @Test
  void checksAtMostLimitPerSliceBetweenWrites() {
    Optional<Blob> last = Optional.empty();
    int number = 100;
    do {
      ScrubResult slice = store.scrub(last, 2);
      assertThat(slice.entries()).isBetween(1, 2);
      assertThat(slice.repaired()).isZero();
      last = slice.last();
      Key key = key(number % 40);
      store.put(key, store.get(key), deleted(number++, 3), Durability.BUFFERED, new Answer());
    } while (last.isPresent() && number < 1_000);
    assertThat(last).isEmpty();
    Audit.check(directory, PARTITION);
    assertThatThrownBy(() -> store.scrub(Optional.empty(), 0))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void endsSliceAtLargeRecordAndAtItsIndexEntry() {
    Answer answer = new Answer();
    store.put(key(50), LocalRecord.NONE, holding(50, "x".repeat(4 << 20)), Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);

    ScrubResult first = store.scrub(Optional.empty(), 1_000);
    ScrubResult second = store.scrub(first.last(), 1_000);

    assertThat(second.last()).isPresent();
    assertThat(store.scrub(second.last(), 1_000).last()).isEmpty();
  }

  private ScrubResult scrubAll(int limit) {
    ScrubResult slice = store.scrub(Optional.empty(), limit);
    int entries = slice.entries();
    int repaired = slice.repaired();
    List<String> removed = new ArrayList<>(slice.removed());
    while (slice.last().isPresent()) {
      slice = store.scrub(slice.last(), limit);
      entries += slice.entries();
      repaired += slice.repaired();
      removed.addAll(slice.removed());
    }
    return new ScrubResult(Optional.empty(), entries, repaired, removed);
  }

  private void plant(List<EntryChange> changes) {
    Answer answer = new Answer();
    directory.writer().submit(changes, Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }

  private static IndexKey indexOf(Key key, int replicas) {
    long hash = EntryDigest.of(key, LocalRecord.NONE.siblings()).keyHash();
    return new IndexKey(PARTITION, replicas, hash, key);
  }

  private static EntryChange delete(byte[] key) {
    return new EntryChange.Delete(key);
  }

  private static EntryChange garbage(byte[] key) {
    return new EntryChange.Put(key, new byte[] {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12});
  }
}
