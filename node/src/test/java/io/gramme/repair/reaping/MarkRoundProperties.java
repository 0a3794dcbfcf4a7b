package io.gramme.repair.reaping;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Marks whose requests are late or repeated, while other owners raise the marks too. */
class MarkRoundProperties {

  private record Request(NodeId to, ReapMark mark) {}

  @Property(tries = 2_000)
  void outdatesEveryEarlierDiskAndNoCurrentOne(@ForAll long seed) {
    Random random = new Random(seed);
    Map<NodeId, ReapMark> marks = new HashMap<>();
    for (int i = random.nextInt(5); i >= 0; i--)
      marks.put(new NodeId("n" + i), new ReapMark(1 + random.nextInt(9), 0));
    List<ReapMark> before = List.copyOf(marks.values());
    long nowMillis = random.nextInt(15);
    MarkRound round = MarkRound.begin(Set.copyOf(marks.keySet()), nowMillis);
    List<Request> open = new ArrayList<>();
    for (NodeId node : marks.keySet()) open.add(new Request(node, round.asked()));
    while (!round.isAgreed()) {
      int at = random.nextInt(open.size());
      Request request = random.nextInt(3) == 0 ? open.get(at) : open.remove(at);
      marks.merge(request.to(), request.mark(), ReapMark::merge);
      if (random.nextInt(5) == 0)
        marks.merge(request.to(), new ReapMark(random.nextInt(20), 0), ReapMark::merge);
      ReapMark asked = round.asked();
      round = round.onMarked(request.to(), marks.get(request.to()));
      if (!round.asked().equals(asked))
        for (NodeId node : marks.keySet()) open.add(new Request(node, round.asked()));
      for (ReapMark each : marks.values())
        assertThat(marks.values()).noneMatch(it -> it.isOlderThan(each.agreed()));
    }
    assertThat(marks.values()).allMatch(it -> it.agreed() > nowMillis);
    for (ReapMark each : marks.values())
      assertThat(before).allMatch(it -> it.isOlderThan(each.agreed()));
  }
}
