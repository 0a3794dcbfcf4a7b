package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class WritersProperties {
  /** A missing entry must never look like a write that has not happened. */
  @Property(tries = 200)
  void keepsLastRevisionOfEachWriterOrAFloorAboveIt(
      @ForAll @Size(max = 80) List<@IntRange(min = -4, max = 30) Integer> writerIds,
      @ForAll @IntRange(max = 3_000) int pauseMillis) {
    Map<Integer, Long> last = new HashMap<>();
    Siblings stored = Siblings.NONE;
    long revision = 0;
    for (int id : writerIds) {
      revision += 2;
      last.put(id, revision);
      HybridTime time = HybridTime.ofMillis(revision * pauseMillis);
      Version proposal =
          Ballots.withWriters(
              Ballots.proposal(revision, revision, time, Value.text("")),
              Ballots.writersOf(stored).after(id, revision, time));
      stored = stored.merge(Siblings.of(Ballots.withBallot(proposal.toTombstone(), revision + 1)));
      assertThat(Ballots.writersOf(stored).revisionOf(id)).isEqualTo(revision);
    }
    Writers writers = Ballots.writersOf(stored);
    assertThat(Ballots.revisionOf(stored)).isEqualTo(revision);
    assertThat(writers.last().size()).isLessThanOrEqualTo(Writers.MAX_ENTRIES);
    last.forEach(
        (id, its) -> assertThat(writers.revisionOf(id)).isEqualTo(its > writers.floor() ? its : 0));
  }
}
