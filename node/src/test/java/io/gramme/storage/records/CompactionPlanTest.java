package io.gramme.storage.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.storage.entries.DeadRange;
import io.gramme.storage.entries.KeyRange;
import io.gramme.storage.records.CompactionPlan.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The first byte of a key is its position on the disk, in MiB. */
class CompactionPlanTest {

  private final SortedMap<Blob, DeadRange> dead = new TreeMap<>();

  @Test
  void waitsForALargerShareWhileDeletesContinue() {
    add(0, 100, 20);
    assertThat(jobs(false)).isEmpty();
    assertThat(jobs(true)).containsExactly(keys(0, 100));
  }

  @Test
  void rewritesNoLargeRangeForFewDeletes() {
    add(0, 100, 5);
    assertThat(jobs(true)).isEmpty();
  }

  @Test
  void combinesNeighborsThatAreTooSmallAlone() {
    add(0, 2, 2);
    assertThat(jobs(true)).isEmpty();
    add(2, 4, 2);
    add(200, 210, 10);
    assertThat(jobs(true)).containsExactly(keys(0, 4), keys(200, 210));
  }

  @Test
  void dividesARangeIntoStepsWithoutGaps() {
    List<Long> steps = new ArrayList<>();
    for (KeyRange rest = keys(0, 100); !rest.isEmpty(); ) {
      KeyRange step = rest.beginning(part -> diskBytes(part) >= 40 << 20);
      steps.add(diskBytes(step) >> 20);
      rest = rest.after(step);
    }
    assertThat(steps).containsExactly(40L, 40L, 20L);
  }

  private void add(int from, int to, long mebibytes) {
    dead.put(keys(from, to).from(), new DeadRange(keys(from, to), mebibytes << 20));
  }

  private List<KeyRange> jobs(boolean isUrgent) {
    return new CompactionPlan(CompactionPlanTest::diskBytes, any -> isUrgent, 128 << 20)
        .jobs(dead).stream().map(Job::keys).toList();
  }

  private static KeyRange keys(int from, int to) {
    return new KeyRange(Blob.wrap(new byte[] {(byte) from}), Blob.wrap(new byte[] {(byte) to}));
  }

  private static long diskBytes(KeyRange keys) {
    return (long) ((keys.to().bytes()[0] & 255) - (keys.from().bytes()[0] & 255)) << 20;
  }
}
