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
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class SliceQueueProperties {

  private static final int LIMIT = 10;

  @Property
  void servesEachKindInOrder(@ForAll @Size(max = 60) List<WorkKind> asks) {
    SliceQueue<Integer> queue = new SliceQueue<>(asks.size() + 1);
    for (int i = 0; i < asks.size(); i++) queue.add(asks.get(i), request(i, 1));
    Map<WorkKind, Integer> last = new EnumMap<>(WorkKind.class);
    List<Next<Integer>> served = drain(queue);
    for (Next<Integer> next : served) {
      assertThat(next.kind()).isEqualTo(asks.get(next.requester().orElseThrow()));
      assertThat(next.requester().orElseThrow()).isGreaterThan(last.getOrDefault(next.kind(), -1));
      last.put(next.kind(), next.requester().orElseThrow());
    }
    assertThat(served).hasSameSizeAs(asks);
    assertThat(queue.hasAny(any -> true)).isFalse();
  }

  /** Between two slices for one kind, every other waiting kind receives one. */
  @Property
  void servesOtherKindsBeforeItRepeatsOne(@ForAll @Size(max = 60) List<WorkKind> asks) {
    SliceQueue<Integer> queue = new SliceQueue<>(asks.size() + 1);
    for (int i = 0; i < asks.size(); i++) queue.add(asks.get(i), request(i, 1));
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
      assertThat(queue.add(kind, request(0, 1)))
          .isEqualTo(asked.merge(kind, 1, Integer::sum) <= LIMIT);
      assertThat(queue.waiting(kind)).isEqualTo(Math.min(LIMIT, asked.get(kind)));
    }
  }

  @Property
  void chargesEachCostAndOwesLessThanOne(
      @ForAll @Size(max = 30) List<@IntRange(min = 1, max = 16) Integer> costs) {
    SliceQueue<Integer> queue = new SliceQueue<>(costs.size() + 1);
    for (int cost : costs) queue.add(WorkKind.TRANSFER, request(cost, cost));
    int debt = 0;
    for (Next<Integer> next : drain(queue)) {
      debt += next.requester().orElse(0) - 1;
      assertThat(debt).isBetween(0, 15);
    }
    assertThat(debt).isZero();
    assertThat(queue.waiting(WorkKind.TRANSFER)).isZero();
  }

  @Example
  void grantsCostlyRequestAlthoughSingleOnesNeverEnd() {
    SliceQueue<Integer> queue = new SliceQueue<>(100);
    for (int i = 0; i < 2; i++) queue.add(WorkKind.TRANSFER, request(i, 3));
    for (int i = 0; i < 50; i++) queue.add(WorkKind.TRANSFER, request(9, 1));

    assertThat(drain(queue).stream().map(it -> it.requester().orElse(-1)))
        .startsWith(0, -1, 9, -1, 1, -1, 9, -1, 9, 9);
  }

  @Example
  void returnsNothingWithoutRequests() {
    SliceQueue<Integer> queue = new SliceQueue<>(LIMIT);
    assertThat(queue.hasAny(any -> true)).isFalse();
    assertThat(queue.next(any -> true)).isEmpty();
  }

  private static SliceQueue.Request<Integer> request(int requester, int cost) {
    return new SliceQueue.Request<>(requester, cost, 0, Long.MAX_VALUE);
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
