package io.gramme.cli.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.ring.ResizeStep.Clear;
import io.gramme.cli.ring.ResizeStep.Commit;
import io.gramme.cli.ring.ResizeStep.Create;
import io.gramme.cli.ring.ResizeStep.Done;
import io.gramme.cli.ring.ResizeStep.Refuse;
import io.gramme.cli.ring.ResizeStep.Renew;
import io.gramme.cli.ring.ResizeStep.StageJoin;
import io.gramme.cli.ring.ResizeStep.StageLeave;
import io.gramme.cli.ring.ResizeStep.Wait;
import io.gramme.documents.Documents;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.NodeSelf;
import io.gramme.documents.RingStatus;
import io.gramme.documents.StagedList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each node has its id as its host. */
class ResizeRoundTest {

  private final List<ListedNode> listed =
      new ArrayList<>(List.of(member("n1"), member("n2"), member("n3")));
  private final List<String> members = new ArrayList<>(List.of("n1", "n2", "n3"));
  private String unreachable = "";
  private Set<String> withHints = Set.of();
  private boolean isSettled = true;
  private boolean onlyShrinks;
  private boolean allowsFewer;

  @Test
  void createsRingOnlyIfNoNodeCanHaveOne() {
    listed.replaceAll(it -> fresh(it.self().orElseThrow().id()));
    assertThat(step()).isEqualTo(new Create());
    listed.set(2, silent("n3", false));
    assertThat(step()).isEqualTo(new Wait("n3 is silent"));
    listed.set(2, node("n3", "ours", "refused"));
    assertThat(step()).isInstanceOf(Wait.class);
    listed.remove(2);
    assertRefused(step(), "--allow-fewer-replicas");
    listed.set(0, responding(Map.of("id", "n1", "ring_epoch", 0, "new_ring_replicas", 2)));
    assertThat(step()).isEqualTo(new Create());
  }

  @Test
  void namesNodesThatCannotShareRing() {
    listed.add(node("n4", "other", "member"));
    assertRefused(step(), "n1:1 and n4:1 have different rings");
    listed.set(3, fresh("n2"));
    assertRefused(step(), "both node n2");
  }

  @Test
  void makesNodeThatHasLeftNewBeforeItJoins() {
    listed.add(node("n4", "ours", "not_a_member"));
    assertThat(step()).isEqualTo(new Renew("n4:1"));
  }

  @Test
  void stagesNothingWhileMemberIsUnreachable() {
    unreachable = "n2";
    assertThat(step()).isInstanceOf(Done.class);
    members.add("n4");
    assertThat(step()).isEqualTo(new Wait("the member n2 is unreachable"));
  }

  @Test
  void waitsForMemberWithEmptyDisk() {
    assertThat(step()).isInstanceOf(Done.class);
    listed.set(0, fresh("n1"));
    assertThat(step()).isInstanceOf(Wait.class);
  }

  @Test
  void joinsOneNodeInEachCommitBeforeAnyLeaves() {
    listed.set(2, fresh("n4"));
    listed.add(fresh("n5"));
    assertThat(step("n4 joins", "n5 joins")).isEqualTo(new Clear(List.of("n4 joins", "n5 joins")));
    assertThat(step()).isEqualTo(new StageJoin("n4:1"));
    assertThat(step("n4 joins")).isEqualTo(new Commit("n4 joins", "n4"));
    isSettled = false;
    assertThat(step()).isInstanceOf(Wait.class);
  }

  @Test
  void letsLastIdLeaveFirstAndForcesNothing() {
    members.addAll(List.of("n10", "n9"));
    assertThat(step()).isEqualTo(new StageLeave("n10"));
    assertThat(step("n10 leaves")).isEqualTo(new Commit("n10 leaves", "n10"));
    unreachable = "n9";
    assertRefused(step(), "n9 is to leave, but is unreachable");
  }

  @Test
  void waitsForHintsBeforeAndAfterLeave() {
    withHints = Set.of("n4");
    Wait wait = new Wait("n4 still delivers hints");
    members.add("n4");
    assertThat(step()).isEqualTo(wait);
    assertThat(step("n4 leaves")).isEqualTo(wait);
    members.remove("n4");
    assertThat(step()).isEqualTo(wait);
    onlyShrinks = true;
    assertThat(step()).isEqualTo(wait);
  }

  @Test
  void keepsMemberThatSilentAddressMayName() {
    members.add("n4");
    listed.add(silent("alias", true));
    assertThat(step()).isEqualTo(new Wait("alias is silent"));
  }

  @Test
  void dropsOnlyStagedJoins() {
    assertThat(step("n7 joins")).isEqualTo(new Clear(List.of("n7 joins")));
    for (String change : List.of("n2 leaves", "n2 is removed by force", "n2 is in zone joins"))
      assertRefused(step("n7 joins", change), change);
  }

  @Test
  void shrinksWithoutJoins() {
    onlyShrinks = true;
    listed.add(silent("n4", false));
    assertThat(step()).isInstanceOf(Done.class);
    listed.set(3, fresh("n4"));
    listed.remove(2);
    assertRefused(step(), "--allow-fewer-replicas");
    allowsFewer = true;
    assertThat(step()).isEqualTo(new StageLeave("n3"));
    listed.replaceAll(it -> silent("gone", false));
    assertThat(step()).isInstanceOf(Done.class);
    listed.add(silent("down", true));
    assertThat(step()).isInstanceOf(Wait.class);
  }

  private ResizeStep step(String... staged) {
    ResizeRound round = new ResizeRound(listed, onlyShrinks, allowsFewer);
    RingStatus ring =
        document(Map.of("replicas", 3, "members", members, "settled", isSettled), RingStatus.class);
    List<MemberStatus> participants =
        members.stream()
            .map(id ->
                document(
                    Map.of("id", id, "http", id + ":1", "reachable", !id.equals(unreachable)),
                    MemberStatus.class))
            .toList();
    var changes =
        new StagedList(
            Stream.of(staged)
                .map(text -> new StagedList.Change(text.split(" ")[0], kindOf(text), text, "n1", 0))
                .toList());
    return round.beforeRing().orElseGet(() -> round.inRing(ring, participants, changes, withHints));
  }

  private static void assertRefused(ResizeStep step, String reason) {
    assertThat(step).isInstanceOf(Refuse.class).asString().contains(reason);
  }

  private static ListedNode member(String id) {
    return node(id, "ours", "member");
  }

  private static ListedNode node(String id, String ring, String membership) {
    return responding(
        Map.of("id", id, "ring_epoch", 1, "ring_root", ring, "membership", membership));
  }

  private static ListedNode fresh(String id) {
    return responding(Map.of("id", id, "ring_epoch", 0));
  }

  private static ListedNode responding(Map<String, Object> self) {
    return new ListedNode(
        self.get("id") + ":1", Optional.of(document(self, NodeSelf.class)), "", true);
  }

  private static ListedNode silent(String id, boolean mayExist) {
    return new ListedNode(id + ":1", Optional.empty(), id + " is silent", mayExist);
  }

  private static <T extends Record> T document(Map<String, Object> fields, Class<T> type) {
    return Documents.read(Documents.tree(fields), type);
  }

  private static String kindOf(String text) {
    return Map.of("joins", "join", "leaves", "leave").getOrDefault(text.split(" ")[1], "other");
  }
}
