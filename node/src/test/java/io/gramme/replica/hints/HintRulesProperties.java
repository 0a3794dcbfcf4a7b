package io.gramme.replica.hints;

import static io.gramme.replica.hints.DeliverySimulation.RING;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.config.NodeSettings.HintSettings;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Floors;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.datatypes.Reset;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.replica.hints.HintRules.ClusterView;
import io.gramme.replica.hints.HintRules.Decision;
import io.gramme.replica.hints.HintRules.Recipient;
import io.gramme.replica.hints.RangeRepairPlan.Range;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.storage.records.DamagedHint;
import io.gramme.storage.records.HintStore.Hint;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;

class HintRulesProperties {

  private static final long MAX_AGE = 1_000;
  private static final Key CART = Key.of("carts", "ann");
  private static final HintRules RULES =
      new HintRules(
          new HintSettings(
              1 << 20, Duration.ofMillis(MAX_AGE), Duration.ZERO, 4, 1_000, Duration.ofSeconds(1)),
          new RecordRules(20, 100, 10_000));

  @Property
  void selectsReachablePrimaryAndRequiresRepairOfUnreachableTarget(
      @ForAll("nodes") NodeId target,
      @ForAll("someNodes") Set<NodeId> reachable,
      @ForAll @IntRange(max = 15) int partition,
      @ForAll @IntRange(min = 1, max = 5) int replicas,
      @ForAll @LongRange(max = 2 * MAX_AGE) long age) {
    Hint hint =
        hint(new ReplicationPolicy(replicas, Reconciliation.KEEP_SIBLINGS), 0, Siblings.NONE);
    Optional<Recipient> found =
        RULES.recipient(
            target,
            new HintPosition(partition, CART),
            hint,
            new ClusterView(RING.owner(0), RING, reachable),
            age);
    boolean isPrimary = RING.isPrimary(target, partition, replicas);
    Set<NodeId> candidates = new HashSet<>(reachable);
    candidates.removeIf(node -> !RING.isPrimary(node, partition, replicas));
    boolean canUseOtherPrimary = !isPrimary || age > MAX_AGE;
    assertThat(found.isPresent())
        .isEqualTo(candidates.contains(target) || canUseOtherPrimary && !candidates.isEmpty());
    if (found.isEmpty()) return;
    NodeId to = found.get().node();
    assertThat(candidates).contains(to);
    assertThat(found.get().requiresRepair()).isEqualTo(isPrimary && !to.equals(target));
    if (candidates.contains(target)) assertThat(to).isEqualTo(target);
    boolean mayDeliver =
        RULES.mayDeliver(target, 0, new ClusterView(RING.owner(0), RING, reachable), age);
    assertThat(mayDeliver || RING.isMember(target)).isTrue();
    if (isPrimary) assertThat(mayDeliver).isTrue();
  }

  @Example
  void takesNoVersionFromTheReadOfAReset() {
    var policy = new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
    Siblings read =
        Siblings.of(
            new Version(
                new Dot(7, 1), HybridTime.ofMillis(1), VersionVector.EMPTY, new Tombstone()));
    var reset =
        OperationFormat.encode(
            DataType.COUNTER, new Operation.Delete(new Reset(read, Floors.NONE)));
    var source = new RecordRules.VersionSource(Identities.atMillis(2), 2, 1, () -> 8);
    assertThat(
            RULES.createVersion(hint(policy, 0, Siblings.NONE), read.seen(), reset, policy, source))
        .isEqualTo(new HintRules.Decision.Refuse(Reason.CONTEXT_OUTDATED));
    assertThat(RULES.createVersion(hint(policy, 0, read), read.seen(), reset, policy, source))
        .isInstanceOf(HintRules.Decision.Store.class);
  }

  @Property
  void mergesAllSiblingsAndKeepsTheOldestTime(
      @ForAll("manySiblings") List<Siblings> all, @ForAll @LongRange(max = 9) long later) {
    Hint hint = HintRules.empty(100);
    Siblings expected = Siblings.NONE;
    long now = 100;
    for (Siblings each : all) {
      ReplicationPolicy policy =
          new ReplicationPolicy(1 + each.size() % 3, Reconciliation.KEEP_SIBLINGS);
      hint = ((Decision.Store) RULES.merge(hint, each, policy, now)).hint();
      expected = expected.merge(each);
      now += later;
    }
    assertThat(hint.record().siblings()).isEqualTo(expected);
    assertThat(hint.sinceMillis()).isEqualTo(100);
  }

  @Property
  void isUnchangedOnlyWhenNoVersionWasAdded(
      @ForAll("siblings") Siblings sent, @ForAll("siblings") Siblings added) {
    ReplicationPolicy policy = new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
    Hint before = hint(policy, 0, sent);
    Hint now = ((Decision.Store) RULES.merge(before, added, policy, 5)).hint();
    assertThat(HintRules.isUnchanged(before, now)).isEqualTo(sent.merge(added).equals(sent));
    Hint more =
        ((Decision.Store)
                RULES.merge(before, sent, new ReplicationPolicy(4, policy.reconciliation()), 5))
            .hint();
    assertThat(HintRules.isUnchanged(before, more)).isFalse();
  }

  @Property
  void repairsAllPartitionsWhenDamagedHintNamesNone(
      @ForAll("nodes") NodeId target, @ForAll @IntRange(max = 40) int partition) {
    List<Range> named = HintRules.missedRanges(DamagedHint.of(target, partition, CART), RING);
    assertThat(named).hasSize(partition < RING.partitions() ? 1 : RING.partitions());
    byte[] bytes = ("h" + target + "\0").getBytes();
    List<Range> any = HintRules.missedRanges(new DamagedHint(target, Blob.wrap(bytes)), RING);
    assertThat(any).extracting(Range::partition).doesNotHaveDuplicates().hasSize(16);
    for (List<Range> each : List.of(named, any)) {
      assertThat(each).allMatch(range -> RING.isMember(range.target()));
      assertThat(each).allMatch(range -> range.target().equals(target) || !RING.isMember(target));
    }
    if (partition < RING.partitions())
      assertThat(named).extracting(Range::partition).containsExactly(partition);
  }

  private static Hint hint(ReplicationPolicy policy, long sinceMillis, Siblings siblings) {
    return new Hint(LocalRecord.NONE.merge(siblings).withPolicy(policy), sinceMillis);
  }

  /** Four members, and one other node. */
  @Provide
  Arbitrary<NodeId> nodes() {
    return Arbitraries.of("ann", "bob", "cat", "dan", "eve").map(NodeId::new);
  }

  @Provide
  Arbitrary<Set<NodeId>> someNodes() {
    return nodes().set().ofMaxSize(5);
  }

  @Provide
  Arbitrary<List<Siblings>> manySiblings() {
    return siblings().list().ofMinSize(1).ofMaxSize(5);
  }

  /** Up to three concurrent versions. */
  @Provide
  Arbitrary<Siblings> siblings() {
    return Combinators.combine(Arbitraries.longs().between(1, 4), Arbitraries.longs().between(1, 2))
        .as(HintRulesProperties::version)
        .list()
        .ofMaxSize(3)
        .map(
            versions -> versions.stream().map(Siblings::of).reduce(Siblings.NONE, Siblings::merge));
  }

  private static Version version(long actor, long counter) {
    return new Version(
        new Dot(actor, counter),
        new HybridTime(actor),
        VersionVector.EMPTY,
        Value.text(actor + " " + counter));
  }
}
