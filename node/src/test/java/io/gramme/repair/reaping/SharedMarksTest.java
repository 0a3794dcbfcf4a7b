package io.gramme.repair.reaping;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.Peers;
import io.gramme.config.NodeSettings.TombstoneSettings;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.repair.QueueHost;
import io.gramme.repair.ReplyTo;
import io.gramme.repair.reaping.ReapMarks.MarkStored;
import io.gramme.repair.reaping.ReapMarks.StoreMark;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.DeletedKey;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesFound;
import io.gramme.replica.vnode.protocol.TreeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ann is alone. The rounds of her two partitions wait for their confirmations. */
class SharedMarksTest {

  private static final NodeId ANN = new NodeId("ann");

  /** Ahead of the clock, so that each mark is the previous one plus one. */
  private static final long OLD = 1L << 50;

  private static final Duration LONG = Duration.ofHours(1);
  private static final DeletedKey CART =
      new DeletedKey(new LeafEntry(Key.of("carts", "ann"), 1), 1);

  private final QueueHost host = new QueueHost(ANN, this::serve);
  private final Map<Integer, SyncMatching> confirmations = new HashMap<>();
  private final List<Integer> rechecked = new ArrayList<>();
  private final Queue<StoreMark> marks = new ArrayDeque<>();
  private final Ring ring = Ring.of(RingVersion.first(List.of(Member.of(ANN)), 2, 1));
  private ReapMark disk = new ReapMark(OLD, OLD);
  private Blob nextPage = Blob.EMPTY;
  private final RunningReaps reaps =
      new RunningReaps(
          host,
          new RunningReaps.Dependencies(
              new ReplyTo<>(command -> {}),
              peers -> members(),
              new TombstoneSettings(LONG, LONG, Duration.ofMillis(1), 16, 8),
              ReapSchedule.Capacity.of(2, 256 << 20),
              LONG,
              failure -> {
                throw failure;
              },
              view -> {}));

  @BeforeEach
  void begin() {
    reaps.onRing(ring);
    reaps.onTick();
  }

  @Test
  void beginsOneMarkAfterAllConfirmations() {
    confirm(0);
    assertThat(marks).isEmpty();
    confirm(1);
    storeMarks(3);
    assertThat(marks).isEmpty();
    assertThat(disk).isEqualTo(new ReapMark(OLD + 1, OLD + 1));
    assertDraining(0, 1);
  }

  /** A copy of the disk from just before the second confirmation can have the first mark. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void servesNoRoundThatIsConfirmedAfterItsBeginning(int stepsBefore) {
    confirm(0);
    reaps.onTick();
    storeMarks(stepsBefore);
    confirm(1);
    long first = marks.element().request();
    for (int step = stepsBefore; step < 3; step++) {
      while (marks.element().request() != first) marks.add(marks.remove());
      storeMarks(1);
    }
    assertThat(disk).isEqualTo(new ReapMark(OLD + 1, OLD + 1));
    assertDraining(0);
  }

  @Test
  void takesNoReplyToEarlierMarkForItsOwn() {
    confirm(0);
    reaps.onTick();
    StoreMark earlier = marks.element();
    storeMarks(3);
    confirm(1);
    earlier.replyTo().tell(new MarkStored(earlier.request(), ANN, OLD, OLD, 1));
    host.respond();
    storeMarks(3);
    assertThat(disk).isEqualTo(new ReapMark(OLD + 2, OLD + 2));
    assertDraining(0, 1);
  }

  @Test
  void endsAllItsRoundsAtDeadline() {
    confirm(0);
    confirm(1);
    storeMarks(2);
    host.fireTimers();
    storeMarks(1);
    assertThat(reaps.view().blockedRounds()).isEqualTo(2);
    assertDraining();
  }

  @Test
  void endsWithItsRing() {
    confirm(0);
    confirm(1);
    reaps.onRing(Ring.of(ring.version().next(ANN, 1, List.of(Member.of(ANN)), ring.progress())));
    storeMarks(1);
    assertThat(marks).isEmpty();
  }

  @Test
  void sharesNoMarkBetweenRoundsWithOtherAddresses() {
    nextPage = Blob.wrap(new byte[] {1});
    reaps.onRing(Ring.of(ring.version().next(ANN, 1, List.of(Member.of(ANN)), ring.progress())));
    reaps.onTick();
    nextPage = Blob.EMPTY;
    reaps.onPeers(Peers.NONE);
    for (int partition : List.of(0, 1, 0, 1)) confirm(partition);
    assertThat(marks).as("for the first pages, and for the second ones").hasSize(2);
  }

  private void confirm(int partition) {
    host.respond();
    SyncMatching it = confirmations.remove(partition);
    it.replyTo().tell(new MatchingSynced(it.request(), ANN, it.entries()));
    host.respond();
  }

  private void storeMarks(int count) {
    for (int i = 0; i < count; i++) {
      StoreMark it = marks.remove();
      disk = disk.merge(new ReapMark(it.stored(), it.agreed()));
      it.replyTo().tell(new MarkStored(it.request(), ANN, disk.stored(), disk.agreed(), 1));
      host.respond();
    }
  }

  private void assertDraining(Integer... partitions) {
    host.fireTimers();
    assertThat(rechecked).containsExactlyInAnyOrder(partitions);
  }

  private RunningReaps.Members members() {
    return new RunningReaps.Members(
        Set.of(ANN),
        this::serve,
        (to, it) -> it.replyTo().tell(new HintProtocol.HintsCounted(it.request(), to, 0)),
        (to, it) -> marks.add(it));
  }

  private void serve(NodeId to, VnodeProtocol.Command command) {
    long request = command.request();
    if (command instanceof TreeProtocol.GetRoots)
      command.replyTo().tell(new TreeProtocol.Roots(request, to, new TreeMap<>()));
    else if (!(command instanceof SyncMatching confirm))
      command.replyTo().tell(new TombstonesFound(request, to, List.of(CART), nextPage, 1, 1));
    else if (confirm.entries().isEmpty()) rechecked.add(confirm.partition());
    else confirmations.put(confirm.partition(), confirm);
  }
}
