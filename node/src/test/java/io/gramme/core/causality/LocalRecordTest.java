package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.LocalRecord.Write;
import io.gramme.core.causality.LocalRecord.Written;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import org.junit.jupiter.api.Test;

/** The writer id of a record: the vnode uses it again while the record has lost no data. */
class LocalRecordTest {

  private static final long INCARNATION = 77;
  private static final long NEXT_INCARNATION = 78;
  private static final long ACTOR = 1;
  private static final long FRESH = 2;
  private static final int VECTOR_LIMIT = 3;

  private final LocalRecord one = blindly(LocalRecord.NONE, INCARNATION, ACTOR).record();
  private final LocalRecord two = blindly(one, INCARNATION, FRESH).record();

  @Test
  void createsWriterIdOnFirstWrite() {
    assertThat(one.dots()).isEqualTo(new DotSequence(INCARNATION, ACTOR, 1));
  }

  @Test
  void continuesDotSequenceInSameIncarnation() {
    assertThat(blindly(two, INCARNATION, FRESH).version().dot()).isEqualTo(new Dot(ACTOR, 3));
  }

  @Test
  void createsWriterIdInNewIncarnation() {
    Written written = blindly(two, NEXT_INCARNATION, FRESH);
    assertThat(written.version().dot()).isEqualTo(new Dot(FRESH, 1));
    assertThat(written.record().dots()).isEqualTo(new DotSequence(NEXT_INCARNATION, FRESH, 1));
  }

  @Test
  void doesNotSendWriterIdStateToReplicas() {
    LocalRecord elsewhere = LocalRecord.NONE.merge(two.siblings());
    assertThat(elsewhere.dots()).isEqualTo(DotSequence.NONE);
    assertThat(blindly(elsewhere, INCARNATION, FRESH).version().dot()).isEqualTo(new Dot(FRESH, 1));
  }

  /**
   * The incarnation is the same, but the client's context proves that the record has lost a write.
   */
  @Test
  void createsWriterIdWhenContextHasHigherCounter() {
    Written written = write(one, INCARNATION, FRESH, two.siblings().seen());
    assertThat(written.version().dot()).isEqualTo(new Dot(FRESH, 1));
  }

  /** Another replica proves that the record has lost a write. */
  @Test
  void createsWriterIdWhenSiblingsHaveHigherCounter() {
    LocalRecord reminded = one.merge(two.siblings());
    assertThat(reminded.dots()).isEqualTo(one.dots());
    assertThat(blindly(reminded, INCARNATION, FRESH).version().dot()).isEqualTo(new Dot(FRESH, 1));
  }

  @Test
  void keepsWriterIdWithOlderContext() {
    Written written = write(two, INCARNATION, FRESH, one.siblings().seen());
    assertThat(written.version().dot()).isEqualTo(new Dot(ACTOR, 3));
    assertThat(written.record().siblings().versions())
        .extracting(Version::dot)
        .containsExactly(new Dot(ACTOR, 2), new Dot(ACTOR, 3));
  }

  @Test
  void countsPrunedVectorEntries() {
    VersionVector seen = VersionVector.EMPTY;
    for (int writerId = 10; writerId < 15; writerId++) {
      seen = seen.with(new Dot(writerId, 1), HybridTime.ofMillis(writerId));
    }
    Written written = write(LocalRecord.NONE, INCARNATION, ACTOR, seen);
    assertThat(written.pruned()).isEqualTo(2);
    assertThat(written.version().past()).isEqualTo(seen.pruned(VECTOR_LIMIT));
    assertThat(written.version().past().counterOf(14)).isEqualTo(1);
    assertThat(written.version().past().counterOf(10)).isZero();
  }

  @Test
  void writeWithoutContextSupersedesTombstonesThatAreAlone() {
    LocalRecord deleted = LocalRecord.NONE.merge(tombstone(5).merge(tombstone(6)));
    Written written = blindly(deleted, INCARNATION, FRESH);
    assertThat(written.record().siblings()).isEqualTo(Siblings.of(written.version()));
    assertThat(written.version().past()).isEqualTo(deleted.siblings().seen());
    assertThat(written.version().time()).isGreaterThan(deleted.siblings().latestTime());
  }

  @Test
  void writeWithoutContextLeavesLaterTombstone() {
    Written written = blindly(LocalRecord.NONE.merge(tombstone(8)), INCARNATION, FRESH);
    assertThat(written.version().past()).isEqualTo(VersionVector.EMPTY);
  }

  @Test
  void writeWithoutContextLeavesTombstoneBesideValue() {
    LocalRecord both = one.merge(tombstone(5));
    Written written = blindly(both, INCARNATION, FRESH);
    assertThat(written.version().past()).isEqualTo(VersionVector.EMPTY);
    assertThat(written.record().siblings().size()).isEqualTo(3);
  }

  @Test
  void writeWithContextSupersedesOnlyWhatTheContextCovers() {
    LocalRecord deleted = LocalRecord.NONE.merge(tombstone(5).merge(tombstone(6)));
    Written written = write(deleted, INCARNATION, FRESH, tombstone(5).seen());
    assertThat(written.record().siblings())
        .isEqualTo(tombstone(6).merge(Siblings.of(written.version())));
  }

  private static Siblings tombstone(long writerId) {
    return Siblings.of(
        new Version(
            new Dot(writerId, 2),
            HybridTime.ofMillis(writerId),
            VersionVector.EMPTY.with(new Dot(writerId, 1), HybridTime.ofMillis(1)),
            new Tombstone()));
  }

  private static Written blindly(LocalRecord record, long incarnation, long fresh) {
    return write(record, incarnation, fresh, VersionVector.EMPTY);
  }

  private static Written write(
      LocalRecord record, long incarnation, long fresh, VersionVector seen) {
    Write write = new Write(seen, Value.text("x"), HybridTime.ofMillis(7), VECTOR_LIMIT);
    return record.write(write, incarnation, () -> fresh);
  }
}
