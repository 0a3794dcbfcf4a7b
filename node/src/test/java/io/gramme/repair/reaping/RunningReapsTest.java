package io.gramme.repair.reaping;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.Peers;
import io.gramme.config.NodeSettings.TombstoneSettings;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.platform.stats.Backlogs;
import io.gramme.repair.QueueHost;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.DeletedKey;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesFound;
import io.gramme.replica.vnode.protocol.TreeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ann owns both partitions of her ring, and each has an old tombstone. */
class RunningReapsTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final Duration LONG = Duration.ofHours(1);
  private static final DeletedKey CART =
      new DeletedKey(new LeafEntry(Key.of("carts", "ann"), 1), 1);

  private final QueueHost host = new QueueHost(ANN, this::findTombstones);
  private final List<RuntimeException> failures = new ArrayList<>();
  private final List<Integer> counted = new ArrayList<>();
  private RunningReaps.Members members = members(count -> counted.add(count.partition()));
  private final RunningReaps reaps =
      new RunningReaps(
          host,
          new RunningReaps.Dependencies(
              new ReplyTo<>(command -> {}),
              peers -> members,
              new TombstoneSettings(LONG, LONG, Duration.ofMillis(1), 16, 8),
              ReapSchedule.Capacity.of(2, 256 << 20),
              LONG,
              failures::add,
              view -> {}));
  private final Ring ring = Ring.of(RingVersion.first(List.of(Member.of(ANN)), 2, 1));

  @Test
  void continuesOtherRoundsWhenOneThrows() {
    var failure = new IllegalStateException("planted");
    changeMembers(
        members(count -> {
          if (count.partition() == 0) throw failure;
          counted.add(count.partition());
        }));
    begin();
    host.respond();
    assertThat(failures).containsExactly(failure);
    assertThat(counted).containsExactly(1);
    host.fireTimers();
    assertThat(reaps.view().blockedRounds()).as("rounds that reach their deadline").isOne();
  }

  @Test
  void reportsABacklogUntilItsPartitionsChange() {
    begin();
    host.respond();
    host.fireTimers();
    assertThat(host.node().stats().backlogs().seconds()).containsOnlyKeys(Backlogs.Work.REAPING);
    reaps.onRing(Ring.of(ring.version().next(ANN, 1, List.of(Member.of(ANN)), ring.progress())));
    assertThat(host.node().stats().backlogs().seconds()).isEmpty();
  }

  @Test
  void usesAddressesOfBeginningOfRound() {
    begin();
    changeMembers(members(count -> {}));
    host.respond();
    assertThat(counted).containsExactly(0, 1);
  }

  @Test
  void ignoresRepliesToRoundsOfEarlierRing() {
    begin();
    reaps.onRing(Ring.of(ring.version().next(ANN, 1, List.of(Member.of(ANN)), ring.progress())));
    host.respond();
    assertThat(counted).isEmpty();
    assertThat(reaps.view().count()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"0, true", "1, true", "2, false"})
  void agreesOnMarkUnlessMemberHasLaterRing(long epochOfMember, boolean isAgreed) {
    List<ReapMarks.StoreMark> marks = new ArrayList<>();
    changeMembers(
        new RunningReaps.Members(
            Set.of(ANN),
            RunningReapsTest::confirm,
            (to, it) -> it.replyTo().tell(new HintProtocol.HintsCounted(it.request(), to, 0)),
            (to, it) -> {
              marks.add(it);
              long epoch = it.stored() == 0 ? 1 : epochOfMember;
              it.replyTo()
                  .tell(
                      new ReapMarks.MarkStored(it.request(), to, it.stored(), it.agreed(), epoch));
            }));
    begin();
    host.respond();
    assertThat(marks.stream().anyMatch(it -> it.agreed() > 0)).isEqualTo(isAgreed);
  }

  private static void confirm(NodeId to, VnodeProtocol.Command command) {
    VnodeProtocol.Reply reply =
        command instanceof SyncMatching it
            ? new MatchingSynced(it.request(), to, it.entries())
            : new TreeProtocol.Roots(command.request(), to, new TreeMap<>());
    command.replyTo().tell(reply);
  }

  private void changeMembers(RunningReaps.Members now) {
    members = now;
    reaps.onPeers(Peers.NONE);
  }

  private void begin() {
    reaps.onRing(ring);
    reaps.onTick();
  }

  private void findTombstones(NodeId to, VnodeProtocol.Command find) {
    find.replyTo().tell(new TombstonesFound(find.request(), to, List.of(CART), Blob.EMPTY, 1, 1));
  }

  private static RunningReaps.Members members(Consumer<HintProtocol.CountHints> hints) {
    return new RunningReaps.Members(
        Set.of(ANN), (to, command) -> {}, (to, count) -> hints.accept(count), (to, mark) -> {});
  }
}
