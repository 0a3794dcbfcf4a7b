package io.gramme.redis.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class RopeProperties {

  @Property(tries = 200)
  void changesAsList(@ForAll long seed) {
    Random random = new Random(seed);
    List<Integer> model = new ArrayList<>(IntStream.range(0, random.nextInt(30)).boxed().toList());
    Rope<Integer> rope = Rope.of(List.copyOf(model));
    for (int step = 0; step < 60; step++) {
      int from = random.nextInt(model.size() + 1);
      int to = Math.min(model.size(), from + random.nextInt(random.nextInt(8) == 0 ? 9 : 2));
      List<Integer> others = random.ints(random.nextInt(4)).boxed().toList();
      rope = rope.spliced(from, to, others);
      model.subList(from, to).clear();
      model.addAll(from, others);
      List<Integer> runs = new ArrayList<>();
      rope.forEachRun(runs::addAll);
      assertThat(List.of(rope, runs)).containsOnly(model);
    }
  }

  /** An AVL tree of 4,096 runs has at most 17 levels. */
  @Example
  void staysBalancedWhereverItGrows() {
    for (int quarter = 0; quarter <= 4; quarter++) {
      Rope<Integer> rope = Rope.of(List.of());
      for (int i = 0; i < 4_096; i++)
        rope = rope.spliced(i * quarter / 4, i * quarter / 4, List.of(i));
      assertThat(rope.height()).isLessThanOrEqualTo(17);
    }
  }
}
