package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.SteadyClock.Removal;
import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes on machines whose clocks jump, stop, or are wrong from the start. */
class SteadyClockTest {

  private static final long EPOCH = 1_700_000_000_000L;
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long TIMEOUT = 10 * MINUTE;

  private final List<Node> nodes = new ArrayList<>();
  private long trueMillis = EPOCH;

  /** The size of the ring, if it has more members than have started. */
  private int members;

  /** The content of the data directory. */
  private static final class Stored implements SteadyClock.Memory {

    private final boolean isNew;
    private OptionalLong offset = OptionalLong.empty();

    private OptionalLong passed = OptionalLong.empty();

    private Stored(boolean isNew) {
      this.isNew = isNew;
    }

    @Override
    public OptionalLong offsetMillis() {
      return offset;
    }

    @Override
    public boolean isNew() {
      return isNew;
    }

    @Override
    public void store(long offsetMillis) {
      offset = OptionalLong.of(offsetMillis);
    }

    @Override
    public OptionalLong passedMillis() {
      return passed;
    }

    @Override
    public void remember(long millis) {
      passed = OptionalLong.of(millis);
    }

    /** The content after a restart of the machine. */
    private Stored rebooted() {
      Stored next = new Stored(false);
      next.passed = passed;
      return next;
    }
  }

  /** A node that receives the clocks of all others. */
  private final class Node {

    private final NodeId id;
    private final Stored stored;
    private final SteadyClock clock;
    private final long began = trueMillis;
    private long wrongMillis;
    private long sleptMillis;

    private Node(long wrongMillis) {
      this(wrongMillis, new Stored(true));
    }

    private Node(long wrongMillis, Stored stored) {
      this(
          wrongMillis,
          stored,
          ids(nodes.size() + 1).stream()
              .filter(it -> nodes.stream().noneMatch(node -> node.id.equals(it)))
              .findFirst()
              .orElseThrow());
    }

    private Node(long wrongMillis, Stored stored, NodeId id) {
      this.id = id;
      this.wrongMillis = wrongMillis;
      this.stored = stored;
      clock =
          new SteadyClock(
              new SteadyClock.Sources(
                  this::wall, this::up, () -> OptionalLong.of(trueMillis - EPOCH), this::others),
              stored,
              10 * SECOND,
              TIMEOUT);
      nodes.add(this);
      nodes.forEach(node -> node.onMembers(Math.max(members, nodes.size())));
    }

    private void onMembers(int count) {
      Set<NodeId> others =
          ids(count).stream().filter(it -> !it.equals(id)).collect(Collectors.toSet());
      clock.onOtherMembers(others);
    }

    /** The node after a restart of its machine. */
    private Node rebooted(long nextWrongMillis) {
      nodes.remove(this);
      return new Node(nextWrongMillis, stored.rebooted(), id);
    }

    private long wall() {
      return trueMillis + wrongMillis;
    }

    private long up() {
      return trueMillis - began - sleptMillis;
    }

    private List<PeerClock> others() {
      return nodes.stream()
          .filter(node -> node != this)
          .map(node ->
              new PeerClock(
                  node.id, node.wall() - up(), node.clock.jumpMillis(), node.clock.isConfirmed()))
          .toList();
    }

    /** The difference between the node's time and the true time. */
    private long error() {
      return clock.getAsLong() - trueMillis;
    }
  }

  private static List<NodeId> ids(int count) {
    return IntStream.range(0, count).mapToObj(it -> new NodeId("n" + it)).toList();
  }

  /** A ring whose members have run together. The list of the nodes then has only the first ones. */
  private List<Node> ringOf(int count, int reachable) {
    members = count;
    List<Node> all = IntStream.range(0, count).mapToObj(it -> new Node(0)).toList();
    pass(TIMEOUT);
    nodes.retainAll(all.subList(0, reachable));
    return all;
  }

  private void pass(long millis) {
    for (long end = trueMillis + millis; trueMillis < end; ) {
      trueMillis += SECOND;
      nodes.forEach(node -> node.clock.check());
    }
  }

  private void assertRight() {
    for (Node node : nodes) {
      assertThat(node.error()).isZero();
      assertThat(node.clock.isUncertain()).isFalse();
    }
  }

  @Test
  void keepsTimeOfSingleNodeDuringShortJump() {
    Node ann = new Node(0);
    pass(TIMEOUT);
    assertRight();
    for (long wrong : List.of(2 * HOUR, -2 * HOUR)) {
      ann.wrongMillis = wrong;
      assertThat(ann.error()).as("before the first check").isZero();
      assertThat(ann.clock.isUncertain()).isTrue();
      pass(MINUTE);
      assertThat(ann.error()).isZero();
      assertThat(ann.clock.jumpMillis()).isEqualTo(wrong);
      assertThat(ann.clock.expiryStart(MINUTE)).isEqualTo(trueMillis);
      assertThat(ann.clock.expiryStart(TIMEOUT))
          .as("a value that lives longer than the jump timeout must not expire early")
          .isEqualTo(trueMillis + Math.max(0, wrong));
      ann.wrongMillis = 0;
      pass(SECOND);
      assertRight();
      assertThat(ann.clock.expiryStart(TIMEOUT)).isEqualTo(trueMillis);
    }
  }

  @Test
  void isUncertainWhenMachineHasJustStarted() {
    Node ann = new Node(0, new Stored(false));
    pass(TIMEOUT - SECOND);
    assertThat(ann.clock.isUncertain()).isTrue();
    pass(SECOND);
    assertRight();
  }

  @Test
  void followsJumpAfterTimeout() {
    Node ann = new Node(-HOUR);
    pass(TIMEOUT);
    ann.wrongMillis = 0;
    pass(TIMEOUT);
    assertThat(ann.error()).isEqualTo(-HOUR);
    pass(SECOND);
    assertRight();
  }

  /** The clock was right while an earlier process ran. */
  @Test
  void continuesTimeOfEarlierProcessWhenClockIsWrongAtStart() {
    Stored stored = new Stored(true);
    new Node(0, stored);
    pass(MINUTE);
    for (long wrong : List.of(2 * HOUR, -2 * HOUR)) {
      nodes.clear();
      Node ann = new Node(wrong, stored);
      assertThat(ann.error()).isZero();
      pass(MINUTE);
      assertThat(ann.error()).isZero();
      assertThat(ann.clock.isUncertain()).isTrue();
      ann.wrongMillis = 0;
      pass(SECOND);
      assertRight();
    }
  }

  @Test
  void followsSmallCorrectionsAtOnce() {
    Node ann = new Node(900);
    pass(TIMEOUT);
    ann.wrongMillis = 0;
    assertRight();
  }

  @Test
  void keepsRingTimeWhileOneMachineClockIsWrong() {
    Node ann = new Node(0);
    new Node(0);
    new Node(0);
    pass(2 * SECOND);
    assertRight();
    ann.wrongMillis = 2 * HOUR;
    pass(HOUR);
    assertThat(ann.error()).isZero();
    assertThat(ann.clock.expiryStart(HOUR)).isEqualTo(trueMillis);
    assertThat(ann.clock.isUncertain()).isTrue();
    assertThat(nodes.get(1).clock.isUncertain()).isFalse();
    ann.wrongMillis = 0;
    pass(SECOND);
    assertRight();
  }

  @Test
  void usesRingTimeWhenMachineClockIsWrongAtStart() {
    new Node(0);
    new Node(0);
    Node cat = new Node(-2 * HOUR);
    pass(2 * SECOND);
    assertThat(cat.error()).isZero();
    assertThat(cat.clock.isUncertain()).isTrue();
    cat.wrongMillis = 0;
    pass(SECOND);
    assertRight();
  }

  @Test
  void keepsTimeWhenAllClocksJumpAndFollowsAfterTimeout() {
    for (int i = 0; i < 3; i++) new Node(0);
    pass(MINUTE);
    nodes.forEach(node -> node.wrongMillis = 2 * HOUR);
    pass(MINUTE);
    for (Node node : nodes) {
      assertThat(node.error()).isZero();
      assertThat(node.clock.isUncertain()).isTrue();
    }
    nodes.forEach(node -> node.wrongMillis = 0);
    pass(SECOND);
    assertRight();
    nodes.forEach(node -> node.wrongMillis = 20 * MINUTE);
    pass(TIMEOUT + 2 * SECOND);
    for (Node node : nodes) assertThat(node.error()).isEqualTo(20 * MINUTE);
    for (Node node : nodes) assertThat(node.clock.isUncertain()).isFalse();
  }

  @Test
  void isUncertainWhenTwoMachinesDiffer() {
    Node ann = new Node(0);
    Node bob = new Node(0);
    pass(MINUTE);
    bob.wrongMillis = HOUR;
    pass(HOUR);
    for (Node node : nodes) {
      assertThat(node.error()).isZero();
      assertThat(node.clock.isUncertain()).isTrue();
    }
    bob.wrongMillis = 0;
    pass(SECOND);
    assertRight();
    assertThat(ann.clock.jumpMillis()).isZero();
  }

  @ParameterizedTest
  @ValueSource(longs = {2 * HOUR, -2 * HOUR})
  void disputesWrongStartUntilMajorityHasTime(long wrong) {
    List<Node> ring = ringOf(3, 2);
    Node ann = ring.get(0);
    Node cat = ring.get(2);
    Node bob = ring.get(1).rebooted(wrong);
    assertThat(bob.clock.removal()).as("before the first probe").isEqualTo(Removal.PAUSED);
    pass(HOUR);
    assertThat(bob.clock.isDisputed()).isTrue();
    assertThat(ann.clock.isDisputed()).isEqualTo(wrong > 0);

    nodes.remove(ann);
    pass(MINUTE);
    assertThat(bob.clock.isDisputed()).as("without any peer").isTrue();
    assertThat(bob.stored.offset).as("the time for the next process").isEmpty();

    nodes.addAll(List.of(ann, cat));
    pass(SECOND);
    assertThat(nodes).allMatch(node -> node.error() == 0 && !node.clock.isDisputed());
  }

  @Test
  void confirmsStartOnlyByPeer() {
    Node ann = new Node(0, new Stored(false));
    assertThat(ann.clock.isDisputed()).as("as the only member").isFalse();
    ann.onMembers(3);
    pass(2 * TIMEOUT);
    assertThat(ann.clock.isDisputed()).isTrue();
    assertThat(ann.clock.removal()).isEqualTo(Removal.PAUSED);
    assertThat(ann.stored.offset).as("the time for the next process").isEmpty();
    members = 3;
    Node bob = new Node(0, new Stored(false));
    assertThat(bob.clock.isDisputed()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(longs = {2 * HOUR, -2 * HOUR, 0})
  void keepsTimeAndRemovesNothingWhileMemberIsAlone(long jump) {
    Node ann = new Node(0);
    Node bob = new Node(0);
    pass(MINUTE);
    nodes.remove(bob);
    ann.wrongMillis = jump;
    pass(2 * TIMEOUT);
    assertThat(ann.error()).isZero();
    assertThat(ann.clock.isDisputed()).isFalse();
    assertThat(ann.clock.removal()).isEqualTo(Removal.PAUSED);
    ann.wrongMillis = 0;
    nodes.add(bob);
    pass(SECOND);
    assertRight();
  }

  @Test
  void followsCorrectionOfLonelyStartAfterTimeoutButStaysDisputed() {
    Node ann = new Node(-2 * HOUR, new Stored(false));
    ann.onMembers(3);
    ann.wrongMillis = 0;
    pass(TIMEOUT + SECOND);
    assertThat(ann.error()).isZero();
    assertThat(ann.clock.isDisputed()).isTrue();
  }

  @Test
  void givesVersionsNoFutureTimeAfterFastStart() {
    Node ann = new Node(0);
    Node bob = new Node(0);
    pass(SECOND);
    long stoppedMillis = trueMillis;
    nodes.clear();
    pass(MINUTE);
    members = 3;
    Node again = bob.rebooted(2 * HOUR);
    pass(HOUR);
    assertThat(again.clock.earliestMillis()).as("alone").isEqualTo(stoppedMillis + HOUR);
    nodes.add(ann);
    ann.onMembers(3);
    pass(SECOND);
    assertThat(nodes).allMatch(it -> it.clock.isDisputed());
    assertThat(nodes).allMatch(it -> it.clock.earliestMillis() == trueMillis);
  }

  @ParameterizedTest
  @CsvSource({"5, 7200000", "5, -7200000", "4, 7200000"})
  void disputesTimeOfZoneThatStartsWithoutTheOthers(int count, long wrong) {
    List<Node> ring = ringOf(count, 2);
    List<Node> zone = List.of(ring.get(0).rebooted(wrong), ring.get(1).rebooted(wrong));
    pass(HOUR);
    for (Node node : zone) {
      assertThat(node.clock.isDisputed()).isTrue();
      assertThat(node.clock.removal()).isEqualTo(Removal.PAUSED);
      assertThat(node.clock.earliestMillis()).isLessThanOrEqualTo(trueMillis);
      assertThat(node.stored.offset).as("the time for the next process").isEmpty();
      node.wrongMillis = 0;
    }
    nodes.addAll(ring.subList(2, count));
    pass(2 * SECOND);
    assertRight();
  }

  @ParameterizedTest
  @ValueSource(longs = {2 * HOUR, -2 * HOUR})
  void keepsRightTimeBesideWrongMinority(long wrong) {
    List<Node> ring = ringOf(5, 3);
    ring.get(0).rebooted(wrong);
    ring.get(1).rebooted(wrong);
    pass(HOUR);
    assertThat(ring.get(2).error()).isZero();
    Node again = ring.get(2).rebooted(0);
    pass(HOUR);
    assertThat(again.error()).as("after its own start").isZero();
    assertThat(nodes).allMatch(it -> it.clock.isDisputed());
  }

  @ParameterizedTest
  @ValueSource(longs = {2 * HOUR, -2 * HOUR, 0})
  void keepsTimeAndRemovesNothingWhileZoneIsCutOff(long jump) {
    ringOf(5, 2);
    nodes.forEach(node -> node.wrongMillis = jump);
    pass(2 * TIMEOUT);
    for (Node node : nodes) {
      assertThat(node.error()).isZero();
      assertThat(node.clock.isDisputed()).isFalse();
      assertThat(node.clock.removal()).isEqualTo(Removal.PAUSED);
    }
  }

  @Test
  void confirmsStartByMajorityWhileOthersAreDown() {
    List<Node> ring = ringOf(5, 0);
    ring.subList(0, 3).forEach(node -> node.rebooted(0));
    pass(SECOND);
    assertRight();
  }

  @Test
  void confirmsStartByConfirmedPeerWhileMostMembersAreDown() {
    List<Node> ring = ringOf(5, 2);
    assertThat(ring.get(0).rebooted(0).clock.isDisputed()).isFalse();
    assertThat(ring.get(1).rebooted(0).clock.isDisputed()).isFalse();
  }

  @Test
  void disputesTimeOfEmptyNodeInWrongZone() {
    List<Node> ring = ringOf(5, 1);
    ring.get(0).rebooted(2 * HOUR);
    Node empty = new Node(2 * HOUR);
    pass(MINUTE);
    assertThat(empty.clock.isDisputed()).isTrue();
  }

  @Test
  void ignoresClocksOfNodesOutsideRing() {
    Node ann = ringOf(3, 1).get(0).rebooted(2 * HOUR);
    new Node(2 * HOUR, new Stored(true), new NodeId("guest"));
    pass(MINUTE);
    assertThat(ann.clock.isDisputed()).isTrue();
  }

  @Test
  void followsCorrectionOfFastClockAtOnceWhenMachineHasJustStarted() {
    Node ann = new Node(2 * HOUR, new Stored(false));
    pass(MINUTE);
    ann.wrongMillis = 0;
    pass(SECOND);
    assertThat(ann.error()).isZero();
  }

  @Test
  void keepsLifetimesBeforeTimeStepsBack() {
    Node ann = new Node(2 * HOUR);
    ann.wrongMillis = 0;
    pass(SECOND);
    assertThat(ann.clock.removal()).isEqualTo(Removal.URGENT);
    assertThat(ann.clock.expiryAt(trueMillis + MINUTE)).isEqualTo(ann.clock.getAsLong() + MINUTE);
    assertThat(ann.clock.expiryAt(trueMillis + 3 * HOUR)).isEqualTo(trueMillis + 3 * HOUR);
  }

  @Test
  void addsSleepOfMachine() {
    Node ann = new Node(0);
    pass(TIMEOUT);
    trueMillis += HOUR;
    ann.sleptMillis += HOUR;
    assertThat(ann.clock.expiryStart(HOUR))
        .as("a new value must not expire early")
        .isEqualTo(trueMillis);
    pass(SECOND);
    assertRight();
  }

  @Test
  void returnsMessageWhenClockChanges() {
    Node ann = new Node(0);
    pass(SECOND);
    assertThat(ann.clock.check()).isEmpty();
    ann.wrongMillis = 2 * HOUR;
    assertThat(ann.clock.check().orElseThrow()).contains("7200 s ahead of").contains("own time");
    assertThat(ann.clock.check()).isEmpty();
    ann.wrongMillis = 0;
    assertThat(ann.clock.check().orElseThrow()).contains("followed again");
    ann.stored.store(ann.stored.offset.orElseThrow() - HOUR);
    nodes.clear();
    Node again = new Node(0, ann.stored);
    assertThat(again.clock.check().orElseThrow()).contains("3600 s ahead of");
  }
}
