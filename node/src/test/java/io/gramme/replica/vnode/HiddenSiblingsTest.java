package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A record has siblings, and its bucket has changed to last-write-wins. */
class HiddenSiblingsTest {

  private static final RecordRules RULES = new RecordRules(20, 100, 1 << 20);
  private static final ReplicationPolicy KEEPING =
      new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
  private static final ReplicationPolicy WINNING =
      new ReplicationPolicy(3, Reconciliation.LAST_WRITE_WINS);
  private static final Siblings BOTH = value(1, 1, 10).merge(value(2, 1, 20));
  private static final LocalRecord STORED = LocalRecord.NONE.merge(BOTH).withPolicy(KEEPING);

  @Test
  void supersedesThemByWritesWithoutAContextThatArriveAsOneHint() {
    Change.Store first = write(STORED, 30);
    assertThat(first.discarded()).isEqualTo(2);
    Siblings second = write(first.record(), 40).record().siblings();
    assertThat(merge(second, MergeCause.HANDOFF).siblings()).isEqualTo(second);
  }

  @Test
  void keepsThemWhenAWriteLoses() {
    assertThat(write(STORED, 15).record().siblings()).isEqualTo(BOTH);
  }

  @Test
  void keepsThemWhenTheCoordinatorOfAWriteLacksThem() {
    Siblings written = write(LocalRecord.NONE, 30).record().siblings();
    LocalRecord merged = merge(written, MergeCause.WRITE);
    assertThat(merged.siblings()).isEqualTo(BOTH.merge(written));
    assertThat(merged.policy()).isEqualTo(KEEPING);
    assertThat(write(merged, 40).record().policy()).isEqualTo(WINNING);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "2, 3"})
  void supersedesThemByATombstoneForWhatAReaderReceives(long writerId, long counter) {
    Siblings newest = value(2, 2, 20);
    Siblings stored = newest.merge(value(writerId, counter, 10));
    Siblings read = Reconciliation.LAST_WRITE_WINS.forReader(stored);
    assertThat(read.values().map(Version::payload)).containsExactly(Value.text("at 20"));
    Siblings tombstone =
        Siblings.of(Proposals.tombstoneAfter(read, HybridTime.ofMillis(30_000), 9));
    assertThat(stored.merge(tombstone)).isEqualTo(tombstone);
  }

  private static Change.Store write(LocalRecord record, long millis) {
    WriteIdentity identity = WriteIdentity.first(HybridTime.ofMillis(millis), millis).repeated();
    var source = new VersionSource(identity, millis, 1, () -> millis);
    return (Change.Store)
        RULES.createVersion(record, VersionVector.EMPTY, Value.text("new"), WINNING, source);
  }

  private static LocalRecord merge(Siblings siblings, MergeCause cause) {
    return ((Change.Store) RULES.merge(STORED, siblings, WINNING, cause)).record();
  }

  private static Siblings value(long writerId, long counter, long millis) {
    return Siblings.of(
        new Version(
            new Dot(writerId, counter),
            HybridTime.ofMillis(millis),
            VersionVector.EMPTY,
            Value.text("at " + millis)));
  }
}
