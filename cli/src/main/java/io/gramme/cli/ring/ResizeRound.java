package io.gramme.cli.ring;

import io.gramme.cli.ring.ResizeStep.Clear;
import io.gramme.cli.ring.ResizeStep.Commit;
import io.gramme.cli.ring.ResizeStep.Create;
import io.gramme.cli.ring.ResizeStep.Done;
import io.gramme.cli.ring.ResizeStep.Refuse;
import io.gramme.cli.ring.ResizeStep.Renew;
import io.gramme.cli.ring.ResizeStep.StageJoin;
import io.gramme.cli.ring.ResizeStep.StageLeave;
import io.gramme.cli.ring.ResizeStep.Wait;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.NodeSelf;
import io.gramme.documents.RingStatus;
import io.gramme.documents.StagedList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides the next step of {@code resize} from the present state alone, so that the command
 * continues after any interruption.
 */
record ResizeRound(List<ListedNode> listed, boolean onlyShrinks, boolean allowsFewerReplicas) {

  /** A node names its own setting only while its ring state is blank. */
  private static final int DEFAULT_REPLICAS = 3;

  /** Sorts n10 after n9. */
  private static final Comparator<String> ID_ORDER =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  private static final String JOIN = "join";
  private static final String LEAVE = "leave";

  /** The node that receives the commands: a participant with the newest ring. */
  Optional<ListedNode> coordinator() {
    return listed.stream()
        .filter(ListedNode::participates)
        .max(Comparator.comparingLong(ListedNode::epoch));
  }

  /** Empty if the step depends on the ring of the {@link #coordinator}. */
  Optional<ResizeStep> beforeRing() {
    return conflict()
        .or(() -> coordinator().isPresent() ? Optional.empty() : Optional.of(withoutCoordinator()));
  }

  private Optional<ResizeStep> conflict() {
    Map<String, String> byId = new HashMap<>();
    Map<String, String> byRing = new LinkedHashMap<>();
    Map<String, String> byRoot = new LinkedHashMap<>();
    for (ListedNode node : listed) {
      if (node.isSilent()) continue;
      NodeSelf self = node.self().orElseThrow();
      String other = byId.put(self.id(), node.address());
      if (other != null)
        return Optional.of(
            new Refuse(other + " and " + node.address() + " are both node " + self.id()));
      self.ringId().ifPresent(id -> byRing.putIfAbsent(id, node.address()));
      self.ringRoot().ifPresent(root -> byRoot.putIfAbsent(root, node.address()));
    }
    return Stream.of(byRing, byRoot)
        .filter(rings -> rings.size() > 1)
        .findFirst()
        .map(rings -> new Refuse(String.join(" and ", rings.values()) + " have different rings"));
  }

  /**
   * The step while no listed node has a ring. The caller may remove the unlisted nodes after a
   * success, although they have all data.
   */
  static ResizeStep heeding(ResizeStep step, Stream<ListedNode> unlisted) {
    if (!(step instanceof Done || step instanceof Create)) return step;
    return unlisted
        .filter(node -> node.mayExist() && !node.lacksRing())
        .findFirst()
        .<ResizeStep>map(node ->
            new Wait(
                "no listed node has a ring, but the node at " + node.address() + " may have one"))
        .orElse(step);
  }

  /** A silent node may have the ring and its data. */
  private ResizeStep withoutCoordinator() {
    boolean areAllNew = listed.stream().allMatch(ListedNode::lacksRing);
    if (onlyShrinks && (areAllNew || listed.stream().noneMatch(ListedNode::mayExist)))
      return new Done("There is no ring to shrink.");
    if (areAllNew)
      return tooFew(
              listed.size(),
              listed.get(0).self().flatMap(NodeSelf::newRingReplicas).orElse(DEFAULT_REPLICAS))
          .orElse(new Create());
    return waitForSilent(listed).orElse(new Wait("no listed node serves a ring"));
  }

  /**
   * @param participants the members, and the nodes that are leaving
   * @param withHints the unlisted nodes that have hints, also those that have left
   */
  ResizeStep inRing(
      RingStatus ring, List<MemberStatus> participants, StagedList staged, Set<String> withHints) {
    List<MemberStatus> unlisted = unlisted(participants);
    List<ListedNode> absent =
        listed.stream().filter(node -> participants.stream().noneMatch(node::is)).toList();
    if (onlyShrinks && unlisted.isEmpty()) return waitForHints(withHints).orElse(done(ring));
    // A silent address may be another name of an unlisted member.
    Optional<ResizeStep> obstacle =
        waitForSilent(absent)
            .or(() -> unreachable(unlisted))
            .or(() -> foreignChange(staged, unlisted))
            .or(() -> waitForRing(ring, participants));
    if (obstacle.isPresent()) return obstacle.get();
    List<ListedNode> joining = onlyShrinks ? List.of() : absent;
    Optional<ResizeStep> refusal =
        unlisted.isEmpty()
            ? Optional.empty()
            : tooFew(participants.size() - unlisted.size() + joining.size(), ring.replicas());
    return refusal
        .or(() ->
            joining.isEmpty() && unlisted.isEmpty()
                ? Optional.empty()
                : waitForMembers(participants))
        .or(() -> joining.stream().findFirst().map(node -> join(node, staged)))
        .or(() -> waitForHints(withHints))
        .or(() ->
            unlisted.stream()
                .map(MemberStatus::id)
                .max(ID_ORDER)
                .map(id -> towards(LEAVE, id, new StageLeave(id), staged)))
        .orElse(staged.changes().isEmpty() ? done(ring) : new Clear(textsOf(staged)));
  }

  List<MemberStatus> unlisted(List<MemberStatus> participants) {
    return participants.stream().filter(it -> !lists(it)).toList();
  }

  boolean lists(MemberStatus participant) {
    return listed.stream().anyMatch(node -> node.is(participant));
  }

  /**
   * The caller stops a node that has left, and its hints may be acknowledged writes. The leave
   * waits for them too, because a repeated command cannot find a node that has left.
   */
  private static Optional<ResizeStep> waitForHints(Set<String> withHints) {
    return withHints.stream().findFirst().map(id -> new Wait(id + " still delivers hints"));
  }

  private static Optional<ResizeStep> waitForSilent(List<ListedNode> nodes) {
    return nodes.stream()
        .filter(ListedNode::isSilent)
        .findFirst()
        .map(it -> new Wait(it.silence()));
  }

  /** The plan would object, and the change would stay staged after the timeout. */
  private static Optional<ResizeStep> waitForMembers(List<MemberStatus> participants) {
    return firstUnreachable(participants)
        .map(id -> new Wait("the member " + id + " is unreachable"));
  }

  private static Optional<ResizeStep> unreachable(List<MemberStatus> unlisted) {
    return firstUnreachable(unlisted)
        .map(id ->
            new Refuse(
                id
                    + " is to leave, but is unreachable. Start it, or use force-remove if it is lost for good"));
  }

  private static Optional<String> firstUnreachable(List<MemberStatus> nodes) {
    return nodes.stream().filter(it -> !it.isReachable()).map(MemberStatus::id).findFirst();
  }

  private static Optional<ResizeStep> foreignChange(
      StagedList staged, List<MemberStatus> unlisted) {
    return staged.changes().stream()
        .filter(it -> !is(it, JOIN, it.node()))
        .filter(it -> unlisted.stream().noneMatch(member -> is(it, LEAVE, member.id())))
        .findFirst()
        .map(it -> new Refuse("another change is staged: " + it.text() + ". Commit or clear it"));
  }

  private Optional<ResizeStep> waitForRing(RingStatus ring, List<MemberStatus> participants) {
    if (!ring.isSettled())
      return Optional.of(new Wait("partitions move; transfers shows their progress"));
    return listed.stream()
        .filter(node -> node.lacksRing() && participants.stream().anyMatch(node::is))
        .findFirst()
        .map(node -> new Wait("the member at " + node.address() + " has not received the ring"));
  }

  private Optional<ResizeStep> tooFew(int members, int replicas) {
    return members >= replicas || allowsFewerReplicas
        ? Optional.empty()
        : Optional.of(
            new Refuse(
                "the ring would have fewer members than its "
                    + replicas
                    + " replicas. To accept that, add --allow-fewer-replicas"));
  }

  private static ResizeStep join(ListedNode node, StagedList staged) {
    String id = node.self().orElseThrow().id();
    return node.lacksRing()
        ? towards(JOIN, id, new StageJoin(node.address()), staged)
        : new Renew(node.address());
  }

  /** With one change in each commit, consistent types and feeds continue. */
  private static ResizeStep towards(
      String kind, String node, ResizeStep staging, StagedList staged) {
    List<String> texts = textsOf(staged);
    if (texts.isEmpty()) return staging;
    return texts.size() == 1 && is(staged.changes().get(0), kind, node)
        ? new Commit(texts.get(0), node)
        : new Clear(texts);
  }

  private static boolean is(StagedList.Change change, String kind, String node) {
    return change.node().equals(node) && change.kind().equals(kind);
  }

  private static List<String> textsOf(StagedList staged) {
    return staged.changes().stream().map(StagedList.Change::text).toList();
  }

  private static ResizeStep done(RingStatus ring) {
    return new Done("Members of the ring: " + String.join(", ", ring.members()) + ".");
  }
}
