package io.gramme.replica.hints;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Key;
import io.gramme.storage.records.HintStore.Hint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * Overlapping and failing writes never exceed the budget of the node, and release all that they
 * reserved.
 */
class HintUsageProperties {

  private static final long LIMIT = 1_000;

  /**
   * A target whose disk is a map. Writes end in order. A failed write may or may not be on disk.
   */
  private static final class SimulatedTarget {

    private final HintUsage usage;
    private final Map<HintPosition, Long> visible = new HashMap<>();
    private final Map<HintPosition, Long> disk = new HashMap<>();
    private final List<Runnable> inFlight = new ArrayList<>();

    SimulatedTarget(HintBudget budget) {
      usage = new HintUsage(budget);
      usage.onNothingToCount();
    }

    void write(HintPosition position, long bytes, Random random) {
      if (!usage.begin(position, visible.getOrDefault(position, 0L), bytes)) return;
      Map<HintPosition, Long> before = new HashMap<>(visible);
      set(visible, position, bytes);
      inFlight.add(() -> {
        boolean stored = random.nextInt(5) > 0;
        if (stored || random.nextBoolean()) set(disk, position, bytes);
        if (!stored && inFlight.isEmpty())
          set(visible, position, before.getOrDefault(position, 0L));
        usage.end(position, stored);
      });
    }

    private static void set(Map<HintPosition, Long> map, HintPosition position, long bytes) {
      if (bytes == 0) map.remove(position);
      else map.put(position, bytes);
    }

    void end() {
      if (!inFlight.isEmpty()) inFlight.remove(0).run();
    }

    void rewriteUncertain() {
      for (HintPosition position : usage.uncertain(10)) {
        long found = visible.getOrDefault(position, 0L);
        usage.beginRewrite(position, found);
        set(disk, position, found);
        usage.end(position, true);
      }
    }

    long bytes() {
      return disk.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  @Property(tries = 300)
  void neverExceedsBudgetAndIsExactWhenWritesEnd(@ForAll long seed) {
    Random random = new Random(seed);
    HintBudget budget = new HintBudget(LIMIT);
    List<SimulatedTarget> targets =
        List.of(new SimulatedTarget(budget), new SimulatedTarget(budget));
    for (int i = 0; i < 300; i++) {
      SimulatedTarget target = targets.get(random.nextInt(2));
      HintPosition position =
          new HintPosition(random.nextInt(3), Key.of("b", "k" + random.nextInt(3)));
      switch (random.nextInt(5)) {
        case 0, 1 ->
            target.write(position, random.nextInt(4) == 0 ? 0 : random.nextInt(400), random);
        case 2 -> target.rewriteUncertain();
        default -> target.end();
      }
      assertThat(budget.bytes()).isBetween(0L, LIMIT);
      assertThat(targets.get(0).bytes() + targets.get(1).bytes())
          .isLessThanOrEqualTo(budget.bytes());
    }
    for (SimulatedTarget target : targets) {
      while (!target.inFlight.isEmpty()) target.end();
      target.rewriteUncertain();
      assertThat(target.usage.isIdle()).isTrue();
      assertThat(target.usage.bytes()).isEqualTo(target.bytes());
      assertThat(target.usage.hints()).isEqualTo(target.disk.size());
    }
    for (int partition = 0; partition < 3; partition++) {
      int current = partition;
      long hints =
          targets.stream()
              .flatMap(target -> target.disk.keySet().stream())
              .filter(position -> position.partition() == current)
              .count();
      assertThat(budget.hintsIn(partition)).isEqualTo(hints);
    }
  }

  @Example
  void countsDeliveryOnceAlthoughItsRemovalFails() {
    HintUsage usage = new HintUsage(new HintBudget(LIMIT));
    HintPosition position = new HintPosition(0, Key.of("b", "k"));
    for (int write = 1; write <= 2; write++) {
      usage.begin(position, 0, 10);
      usage.end(position, true);
      usage.begin(position, 10, 0);
      usage.onDelivered(position);
      usage.end(position, false);
      usage.beginRewrite(position, 10);
      usage.end(position, true);
      usage.begin(position, 10, 0);
      usage.onDelivered(position);
      usage.end(position, true);
      assertThat(usage.delivered()).isEqualTo(write);
    }
  }

  @Property(tries = 100)
  void correctsBudgetWhenHintsAreCounted(@ForAll long seed) {
    Random random = new Random(seed);
    HintBudget budget = new HintBudget(LIMIT);
    HintUsage other = new HintUsage(budget);
    other.onCounted(counter(random));
    long others = budget.bytes();
    long othersInPartition = budget.hintsIn(1);
    HintUsage usage = new HintUsage(budget);
    for (int i = 0; i < 3; i++) {
      HintCounter counter = counter(random);
      usage.onCounted(counter);
      assertThat(usage.bytes()).isEqualTo(counter.bytes());
      assertThat(budget.bytes()).isEqualTo(others + counter.bytes());
      assertThat(budget.hintsIn(1))
          .isEqualTo(othersInPartition + counter.hints().getOrDefault(1, 0L));
    }
  }

  private static HintCounter counter(Random random) {
    HintCounter counter = new HintCounter(0);
    for (int i = random.nextInt(9); i > 0; i--) {
      Key key = Key.of("b", "k" + i);
      counter.visit(random.nextInt(3), key, new Hint(LocalRecord.NONE, i), 1);
    }
    return counter;
  }
}
