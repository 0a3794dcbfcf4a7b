package io.gramme.service.log;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.core.ring.plan.Change;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RingLinesTest {

  private static final long COMMITTED = 10_000;
  private static final Ring TWO = Ring.of(RingVersion.first(members(ANN, BOB), 8, 3));
  private static final Ring GROWING = changed(TWO, ANN, BOB, CAT);

  private RingLines ring = new RingLines(ANN, 0);

  private static List<Member> members(NodeId... ids) {
    return Stream.of(ids).map(Member::of).toList();
  }

  private static Ring changed(Ring before, NodeId... ids) {
    return Ring.of(before.version().next(ANN, COMMITTED, members(ids), before.progress()));
  }

  private static Ring settled(Ring moving) {
    RingProgress progress = moving.progress();
    for (int p = 0; p < moving.partitions(); p++)
      for (NodeId node : moving.gaining(p))
        progress = progress.with(p, node, TransferProgress.COMPLETE);
    return moving.with(progress);
  }

  private List<String> lines(Ring now, Change... staged) {
    return ring.next(now, List.of(staged), false, COMMITTED + 47_000).stream()
        .map(Line::text)
        .toList();
  }

  @Test
  void describesNewRingOnce() {
    assertThat(ring.next(TWO, List.of(), true, 0))
        .containsExactly(
            Line.info(
                "Ring created with 2 members (ann, bob), 8 partitions and 3 replicas of each key."));
    assertThat(lines(TWO)).isEmpty();
  }

  @Test
  void reportsCreationThatIsKnownLateOnce() {
    lines(TWO);
    assertThat(ring.next(TWO, List.of(), true, 0))
        .containsExactly(Line.info("This ring was just created."));
    assertThat(ring.next(TWO, List.of(), true, 0)).isEmpty();
  }

  @Test
  void reportsEachStepOfJoinOnce() {
    lines(TWO);
    Change join = new Change.Join(Member.of(CAT));
    assertThat(lines(TWO, join)).containsExactly("Ring change staged: cat joins.");
    assertThat(lines(TWO, join)).isEmpty();
    assertThat(lines(GROWING))
        .containsExactly("Ring change committed: cat joins, and 8 replicas move.");
    assertThat(lines(settled(GROWING))).containsExactly("Ring change completed after 47 s.");
    assertThat(lines(settled(GROWING))).isEmpty();
  }

  @Test
  void reportsLeaveThatEndsBetweenTwoSamples() {
    lines(settled(GROWING));
    assertThat(lines(settled(changed(settled(GROWING), ANN, BOB))))
        .containsExactly(
            "Ring change committed: cat leaves, and no replica moves.",
            "Ring change completed after 47 s.",
            "cat has left the ring.");
  }

  @Test
  void reportsClearedChanges() {
    lines(TWO, new Change.Leave(BOB));
    assertThat(lines(TWO)).containsExactly("The staged ring changes are cleared.");
  }

  @Test
  void omitsDurationOfChangeFromBeforeStart() {
    ring = new RingLines(ANN, COMMITTED + 1);
    assertThat(lines(GROWING)).endsWith("A ring change is in progress: 8 replicas move.");
    assertThat(lines(settled(GROWING))).containsExactly("Ring change completed.");
  }
}
