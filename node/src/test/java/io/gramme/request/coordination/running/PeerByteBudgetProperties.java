package io.gramme.request.coordination.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class PeerByteBudgetProperties {

  private static final long LIMIT = 1_000;
  private static final List<NodeId> PEERS =
      List.of(new NodeId("bob"), new NodeId("cat"), new NodeId("dan"));

  /** Compares the budget with a list of all messages. */
  @Property(tries = 300)
  void staysWithinLimitsAndEndsEmpty(@ForAll Random random) {
    long[] now = {0};
    PeerByteBudget budget = new PeerByteBudget(LIMIT, () -> now[0]);
    Map<NodeId, Map<Long, Long>> ledger = new HashMap<>();
    for (NodeId peer : PEERS) ledger.put(peer, new HashMap<>());
    for (long step = 1; step <= 200; step++) {
      NodeId peer = PEERS.get(random.nextInt(PEERS.size()));
      Map<Long, Long> sent = ledger.get(peer);
      switch (random.nextInt(5)) {
        case 0, 1, 2 -> {
          long size = 1 + random.nextInt(400);
          if (budget.reserve(peer, step, size, Long.MAX_VALUE)) sent.put(step, size);
        }
        case 3 -> {
          long request = 1 + random.nextInt((int) step);
          budget.release(peer, request);
          sent.remove(request);
        }
        default -> {
          if (random.nextInt(10) == 0) {
            budget.removePeer(peer);
            sent.clear();
          }
        }
      }
      long bytes = sent.values().stream().mapToLong(Long::longValue).sum();
      assertThat(budget.bytesTo(peer)).isEqualTo(bytes);
      assertThat(bytes).isLessThanOrEqualTo(sent.size() > 1 ? LIMIT / 2 : LIMIT);
      assertThat(budget.bytes()).isBetween(bytes, LIMIT);
    }
    ledger.forEach((peer, sent) -> sent.keySet().forEach(it -> budget.release(peer, it)));
    assertThat(budget.bytes()).isZero();
  }
}
