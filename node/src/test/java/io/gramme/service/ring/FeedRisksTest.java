package io.gramme.service.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.ChangeFeeds;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.plan.Change;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.PlanInputs;
import io.gramme.core.ring.plan.PlanProblem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FeedRisksTest {

  private static final Map<Scope, Integer> ORDERS = Map.of(Scope.of(Bucket.of("orders")), 3);

  @Test
  void warnsWhenTwoNodesLeaveInOneCommit() {
    assertThat(warnings(5, ORDERS, leave(1), new Change.ForceRemove(node(2))))
        .containsExactly(
            "change feeds (default/orders) lose the logs of 2 nodes: their consumers receive 410"
                + " and resynchronize. Remove one node per commit instead");
  }

  @Test
  void addsNothingForOneNodeOrWithoutFeeds() {
    assertThat(warnings(5, ORDERS, leave(1))).isEmpty();
    assertThat(warnings(5, ORDERS, join(6))).isEmpty();
    assertThat(warnings(5, Map.of(), leave(1), leave(2))).isEmpty();
  }

  @Test
  void namesOnlyFeedsWhoseMajorityLeaves() {
    Map<Scope, Integer> feeds = Map.of(Scope.ofType("single"), 1, Scope.ofType("triple"), 3);
    assertThat(warnings(5, feeds, leave(1)))
        .singleElement()
        .asString()
        .startsWith("change feeds (type single) lose the logs of a node");
  }

  @Test
  void warnsWhenOnlyMemberIsReplaced() {
    assertThat(warnings(1, ORDERS, new Change.Replace(node(1), Member.of(node(2)))))
        .singleElement()
        .asString()
        .contains("receive 410");
  }

  @Test
  void warnsOfPausingConsumersWhenTwoNodesJoin() {
    assertThat(warnings(3, ORDERS, join(4), join(5)))
        .singleElement()
        .asString()
        .contains("gramme.tombstones.reap-delay");
  }

  @Test
  void objectsOnlyToGrowthBeyondLimitOfFeeds() {
    int most = ChangeFeeds.MAX_MEMBERS;
    assertThat(objects(plan(most - 1, join(most)), ORDERS)).isFalse();
    assertThat(objects(plan(most + 2, leave(1)), ORDERS)).isFalse();
    MembershipPlan beyond = plan(most, join(most + 1));
    assertThat(objects(beyond, ORDERS)).isTrue();
    assertThat(objects(beyond, Map.of())).isFalse();
  }

  private static boolean objects(MembershipPlan plan, Map<Scope, Integer> feeds) {
    return new FeedRisks(plan, feeds)
        .checked().problems().stream().anyMatch(each -> each.kind() == PlanProblem.Kind.FEEDS);
  }

  private static List<String> warnings(int members, Map<Scope, Integer> feeds, Change... changes) {
    MembershipPlan plan = plan(members, changes);
    return new FeedRisks(plan, feeds)
        .checked().warnings().stream().filter(each -> !plan.warnings().contains(each)).toList();
  }

  private static MembershipPlan plan(int members, Change... changes) {
    List<Member> all = IntStream.rangeClosed(1, members).mapToObj(i -> Member.of(node(i))).toList();
    Ring ring = Ring.of(RingVersion.first(all, 8, 3));
    return MembershipPlan.of(ring, List.of(changes), new PlanInputs(new TreeMap<>(), 0));
  }

  private static Change leave(int number) {
    return new Change.Leave(node(number));
  }

  private static Change join(int number) {
    return new Change.Join(Member.of(node(number)));
  }

  private static NodeId node(int number) {
    return new NodeId("n%03d".formatted(number));
  }
}
