package io.gramme.platform.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.platform.admission.SliceQueue.Next;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;

class SliceQueueProperties {

  private static final int LIMIT = 10;

  @Property
  void servesEachKindInOrder(@ForAll @Size(max = 60) List<WorkKind> asks) {
    SliceQueue<Integer> queue = new SliceQueue<>(asks.size() + 1);
    for (int i = 0; i < asks.size(); i++) queue.add(asks.get(i), i);
    Map<WorkKind, Integer> last = new EnumMap<>(WorkKind.class);
    List<Next<Integer>> served = drain(queue);
    for (Next<Integer> next : served) {
      assertThat(next.kind()).isEqualTo(asks.get(next.requester()));
      assertThat(next.requester()).isGreaterThan(last.getOrDefault(next.kind(), -1));
      last.put(next.kind(), next.requester());
    }
    assertThat(served).hasSameSizeAs(asks);
    assertThat(queue.hasAny(any -> true)).isFalse();
  }

  /** Between two slices for one kind, every other waiting kind receives one. */
  @Property
  void servesOtherKindsBeforeItRepeatsOne(@ForAll @Size(max = 60) List<WorkKind> asks) {
    SliceQueue<Integer> queue = new SliceQueue<>(asks.size() + 1);
    for (int i = 0; i < asks.size(); i++) queue.add(asks.get(i), i);
    Map<WorkKind, Integer> passedOver = new EnumMap<>(WorkKind.class);
    while (queue.hasAny(any -> true)) {
      WorkKind served = queue.next(any -> true).orElseThrow().kind();
      passedOver.put(served, 0);
      for (WorkKind kind : WorkKind.values()) {
        if (kind == served || queue.waiting(kind) == 0) continue;
        assertThat(passedOver.merge(kind, 1, Integer::sum)).isLessThan(WorkKind.values().length);
      }
    }
  }

  @Property
  void limitsEachQueueSeparately(@ForAll @Size(max = 100) List<WorkKind> asks) {
    SliceQueue<Integer> queue = new SliceQueue<>(LIMIT);
    Map<WorkKind, Integer> asked = new EnumMap<>(WorkKind.class);
    for (WorkKind kind : asks) {
      assertThat(queue.add(kind, 0)).isEqualTo(asked.merge(kind, 1, Integer::sum) <= LIMIT);
      assertThat(queue.waiting(kind)).isEqualTo(Math.min(LIMIT, asked.get(kind)));
    }
  }

  @Example
  void returnsNothingWithoutRequests() {
    SliceQueue<Integer> queue = new SliceQueue<>(LIMIT);
    assertThat(queue.hasAny(any -> true)).isFalse();
    assertThat(queue.next(any -> true)).isEmpty();
  }

  private static List<Next<Integer>> drain(SliceQueue<Integer> queue) {
    List<Next<Integer>> served = new ArrayList<>();
    Optional<Next<Integer>> next = queue.next(any -> true);
    while (next.isPresent()) {
      served.add(next.get());
      next = queue.next(any -> true);
    }
    return served;
  }
}
