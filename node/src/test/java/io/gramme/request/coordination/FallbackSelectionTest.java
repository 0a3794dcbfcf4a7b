package io.gramme.request.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FallbackSelectionTest {

  private static final List<NodeId> PRIMARIES = nodes("p", 3);
  private static final List<NodeId> FALLBACKS = nodes("f", 200);
  private static final FallbackSelection ALL = new FallbackSelection(PRIMARIES, FALLBACKS);

  @Test
  void selectsFirst2NReachableFallbacks() {
    Set<NodeId> reachable = Set.copyOf(FALLBACKS.subList(1, 200));
    assertThat(ALL.firstReachable(reachable)).isEqualTo(FALLBACKS.subList(1, 7));
  }

  @Test
  void selectsSixFallbacksForOneReplica() {
    var single = new FallbackSelection(PRIMARIES.subList(0, 1), FALLBACKS);
    assertThat(single.firstReachable(Set.copyOf(FALLBACKS))).isEqualTo(FALLBACKS.subList(0, 6));
  }

  @Test
  void selectsLocalNodeWhenIsolated() {
    NodeId last = FALLBACKS.get(199);
    assertThat(ALL.firstReachable(Set.of(last))).containsExactly(last);
  }

  @Test
  void keepsAllFallbacksWhenFew() {
    assertThat(new FallbackSelection(PRIMARIES, FALLBACKS.subList(0, 6)).isWithinLimit()).isTrue();
    assertThat(new FallbackSelection(PRIMARIES, FALLBACKS.subList(0, 7)).isWithinLimit()).isFalse();
  }

  private static List<NodeId> nodes(String letter, int count) {
    return IntStream.range(0, count).mapToObj(i -> new NodeId(letter + i)).toList();
  }
}
