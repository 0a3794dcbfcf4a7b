package io.gramme.cli.ring;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.ring.ResizeStep.Clear;
import io.gramme.cli.ring.ResizeStep.Commit;
import io.gramme.cli.ring.ResizeStep.Create;
import io.gramme.cli.ring.ResizeStep.Done;
import io.gramme.cli.ring.ResizeStep.Refuse;
import io.gramme.cli.ring.ResizeStep.Renew;
import io.gramme.cli.ring.ResizeStep.StageJoin;
import io.gramme.cli.ring.ResizeStep.StageLeave;
import io.gramme.cli.ring.ResizeStep.Wait;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Argument;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeList;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.RingBoundary;
import io.gramme.cli.session.StoppedException;
import io.gramme.core.model.Endpoint;
import io.gramme.documents.Documents;
import io.gramme.documents.HintStatus;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.NodeSelf;
import io.gramme.documents.Plan;
import io.gramme.documents.RingStatus;
import io.gramme.documents.StagedList;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The command {@code resize}. It reads the state, and performs one step of a {@link ResizeRound},
 * again and again.
 */
final class Resize {

  private static final Option SHRINK_ONLY =
      Option.flag("--shrink-only", "Only let the unlisted members leave.");
  private static final Option UNLISTED =
      new Option(
          "--unlisted",
          "NODES",
          "Further addresses, with commas. Wait while only these may have a ring.");
  private static final Option ALLOW_FEWER =
      Option.flag("--allow-fewer-replicas", "Accept fewer members than the ring has replicas.");
  private static final Option TIMEOUT =
      new Option("--timeout", "SECONDS", "Time after which the command exits with 1 (3600).");
  private static final Option DRAIN =
      new Option("--drain", "SECONDS", "Time for which a member is unready before it leaves (10).");
  private static final Option BEFORE_UPDATE =
      Option.flag(
          "--before-update",
          "Then exit with 1 unless each member may stop within a minute, or only the last one is down.");
  private static final Duration MAX_UPDATE_CHECK = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** No repeat helps after these. */
  private static final Set<Integer> DENIALS =
      Set.of(HttpStatus.SC_UNAUTHORIZED, HttpStatus.SC_FORBIDDEN, HttpStatus.SC_UPGRADE_REQUIRED);

  private final NodeSession session;
  private final ParsedArguments parsed;
  private final List<String> addresses;
  private final List<String> unlisted;

  /** The sessions with the unlisted participants that this run has seen, by their ids. */
  private final Map<String, NodeSession> departing = new TreeMap<>();

  /** The times since which these nodes have their staged leave, as {@link System#nanoTime}. */
  private final Map<String, Long> unreadySince = new TreeMap<>();

  private final Duration timeout;
  private final Duration drain;

  private ListedMembers listedMembers = ListedMembers.NONE;

  private Resize(NodeSession session, ParsedArguments parsed) {
    this.session = session.brief();
    this.parsed = parsed;
    this.addresses = parsed.arguments().stream().map(it -> new Endpoint(it).value()).toList();
    this.unlisted =
        parsed
            .option(UNLISTED.name())
            .map(text -> NodeList.parse(UNLISTED.name(), text).addresses())
            .orElse(List.of());
    this.timeout = seconds(TIMEOUT, "3600");
    this.drain = seconds(DRAIN, "10");
  }

  private Duration seconds(Option option, String byDefault) {
    String seconds = parsed.option(option.name()).orElse(byDefault);
    if (!seconds.matches("[0-9]{1,8}"))
      throw new IllegalArgumentException(option.name() + " is a whole number of seconds");
    return Duration.ofSeconds(Long.parseLong(seconds));
  }

  static Action action() {
    return Action.of(
            "resize",
            "Makes exactly these nodes the members, one change at a time. It creates the ring if there is none, forces nothing, and can be repeated.",
            "resize h1:8098 h2:8098 h3:8098 h4:8098",
            List.of(Argument.many("HOST:PORT", "HTTP address of each node.")),
            (session, parsed) -> new Resize(session, parsed).run(),
            Action::confirmation)
        .with(SHRINK_ONLY, UNLISTED, ALLOW_FEWER, TIMEOUT, DRAIN, BEFORE_UPDATE);
  }

  private NodeResponse run() {
    Done done = await(this::attempt, timeout, "The ring is not resized");
    if (parsed.has(BEFORE_UPDATE.name()))
      await(
          () -> updateObstacle().<ResizeStep>map(Wait::new).orElse(done),
          Collections.min(List.of(timeout, MAX_UPDATE_CHECK)),
          "The ring is not ready for an update");
    return NodeResponse.of(NodeSession.document("done", done.sentence()));
  }

  private Done await(Supplier<ResizeStep> attempt, Duration limit, String failure) {
    long deadlineNanos = System.nanoTime() + limit.toNanos();
    String shown = "";
    while (true) {
      ResizeStep outcome = attempt.get();
      if (outcome instanceof Done done) return done;
      if (outcome instanceof Refuse refuse)
        throw new StoppedException(
            Exit.REFUSED, "Cannot resize the ring: " + refuse.reason() + ".");
      String state = ((Wait) outcome).reason();
      if (System.nanoTime() - deadlineNanos >= 0 || Thread.currentThread().isInterrupted())
        throw new StoppedException(
            Exit.REFUSED,
            failure
                + " after "
                + limit.toSeconds()
                + " s: "
                + state.replaceFirst("\\.$", "")
                + ". The same command continues.");
      if (!state.equals(shown)) session.console().errorLine(state);
      session.console().err().flush();
      shown = state;
      session.console().pause(PAUSE);
    }
  }

  /**
   * Returns {@link Done}, {@link Refuse} or {@link Wait}. The next attempt sees what a failed
   * request has changed.
   */
  private ResizeStep attempt() {
    ResizeRound round = round();
    NodeSession node = at(round.coordinator().map(ListedNode::address).orElse(addresses.get(0)));
    try {
      Optional<ResizeStep> step = round.beforeRing();
      if (round.coordinator().isEmpty())
        step = step.map(it -> ResizeRound.heeding(it, unlisted.stream().map(this::probe)));
      return perform(step.isPresent() ? step.get() : inRing(round, node), node);
    } catch (NodeUnreachableException e) {
      return new Wait(e.getMessage());
    }
  }

  private ResizeRound round() {
    return new ResizeRound(
        addresses.stream().map(this::probe).toList(),
        parsed.has(SHRINK_ONLY.name()),
        parsed.has(ALLOW_FEWER.name()));
  }

  /** If no listed node serves a ring, an update stops nothing that clients use. */
  private Optional<String> updateObstacle() {
    ResizeRound round = round();
    if (round.coordinator().isEmpty()) return Optional.empty();
    try {
      NodeSession node = at(round.coordinator().get().address());
      return new UpdateCheck(round.listed(), participants(node), this::at).obstacle();
    } catch (NodeUnreachableException e) {
      return Optional.of(e.getMessage());
    }
  }

  private static List<MemberStatus> participants(NodeSession node) throws NodeUnreachableException {
    return Documents.readList(success(node, node.get("/admin/members")), MemberStatus.class);
  }

  private ListedNode probe(String address) {
    // Java's cache omits the reason of a failure, so this look-up comes before that of the request.
    HostLookup lookup = HostLookup.of(address.substring(0, address.lastIndexOf(':')));
    try {
      NodeSelf self = read(at(address), "/internal/self", NodeSelf.class);
      return new ListedNode(
          address,
          self.ringEpoch().map(known -> self),
          "the node at " + address + " is starting",
          true);
    } catch (NodeUnreachableException e) {
      return new ListedNode(
          address,
          Optional.empty(),
          lookup == HostLookup.FOUND
              ? e.getMessage()
              : "The node at " + address + " does not answer: its name does not resolve",
          lookup != HostLookup.ABSENT);
    }
  }

  private ResizeStep inRing(ResizeRound round, NodeSession node) throws NodeUnreachableException {
    List<MemberStatus> participants = participants(node);
    RingStatus ring = read(node, "/admin/ring", RingStatus.class);
    Optional<ResizeStep> refusal = listedMembers.refusal(ring);
    if (refusal.isPresent()) return refusal.get();
    listedMembers = listedMembers.after(ring, participants.stream().filter(round::lists).toList());
    // A member with another name seems unlisted while it is silent.
    participants.forEach(it -> departing.remove(it.id()));
    List<String> given = Stream.concat(Stream.of(node.node()), addresses.stream()).toList();
    RingBoundary members =
        RingBoundary.of(node.client(), given).around(Documents.tree(participants));
    for (MemberStatus each : round.unlisted(participants))
      departing.put(each.id(), node.with(each, members));
    if (ring.isSettled() && ring.members().size() != participants.size())
      return new Wait("the ring has changed");
    return round.inRing(
        ring,
        participants,
        read(node, RingCommands.STAGED, StagedList.class),
        withHints(participants));
  }

  /** The departing nodes that have hints. One that has left without any may stop. */
  private Set<String> withHints(List<MemberStatus> participants) throws NodeUnreachableException {
    Set<String> ids = new TreeSet<>();
    for (String id : List.copyOf(departing.keySet())) {
      Optional<MemberStatus> participant =
          participants.stream().filter(it -> it.id().equals(id)).findAny();
      if (participant.filter(it -> !it.isReachable()).isPresent()) continue;
      HintStatus status = read(departing.get(id), "/admin/hints", HintStatus.class);
      if (!status.isCounted() || status.deliverable() > 0) ids.add(id);
      else if (participant.isEmpty()) departing.remove(id);
    }
    return ids;
  }

  private ResizeStep perform(ResizeStep step, NodeSession node) throws NodeUnreachableException {
    if (!(step instanceof Commit)) unreadySince.clear();
    if (step instanceof Create)
      return after(node, RingCommands.create(node, addresses), "created the ring");
    if (step instanceof Clear clear)
      return after(
          node,
          node.delete(RingCommands.STAGED),
          "each commit has one listed change, so these are no longer staged: "
              + String.join(", ", clear.changes()));
    if (step instanceof Renew renew) {
      NodeSession former = at(renew.address());
      return after(
          former,
          former.post(RingCommands.JOIN, NodeSession.document("seed", node.node())),
          "the node at " + renew.address() + " has left before, and sets its old data aside");
    }
    if (step instanceof StageJoin join)
      return after(
          node,
          node.post(
              RingCommands.STAGED, NodeSession.document("change", "join", "by", join.address())),
          "staged the join of " + join.address());
    if (step instanceof StageLeave leave)
      return after(
          node,
          node.post(
              RingCommands.STAGED, NodeSession.document("change", "leave", "node", leave.id())),
          "staged the leave of " + leave.id());
    return step instanceof Commit commit ? commit(commit, node) : step;
  }

  /** The id of the plan excludes a change that someone stages meanwhile. */
  private Wait commit(Commit commit, NodeSession node) throws NodeUnreachableException {
    String change = commit.change();
    if (lacksVotes(node)) return new Wait("replicas enrol; status --cluster shows their progress");
    Plan plan = read(node, RingCommands.PLAN, Plan.class);
    if (!plan.changes().equals(List.of(change))) return new Wait("a further change is staged");
    if (!plan.refusals().isEmpty()) return new Wait(String.join("; ", plan.refusals()));
    if (departing.containsKey(commit.node()) && !isDrained(commit))
      return new Wait(commit.node() + " still serves, while its clients move to other nodes");
    success(node, RingCommands.commit(node, plan.plan(), false));
    plan.warnings().forEach(it -> node.console().errorLine("Warning: " + it));
    return new Wait("committed: " + change);
  }

  /**
   * A node is unready from the moment at which it has its staged leave. The commit would be too
   * late for that, because small transfers end before a load balancer notices.
   */
  private boolean isDrained(Commit leave) throws NodeUnreachableException {
    StagedList staged = read(departing.get(leave.node()), RingCommands.STAGED, StagedList.class);
    if (staged.changes().stream().noneMatch(it -> it.text().equals(leave.change()))) {
      unreadySince.remove(leave.node());
      return false;
    }
    long sinceNanos = unreadySince.computeIfAbsent(leave.node(), any -> System.nanoTime());
    return System.nanoTime() - sinceNanos >= drain.toNanos();
  }

  /** A replica that enrols and a new one would leave their partition without a majority. */
  private static boolean lacksVotes(NodeSession node) throws NodeUnreachableException {
    return success(node, node.get("/admin/overview")).at("/ring/missing_votes").asInt() > 0;
  }

  private static Wait after(NodeSession node, NodeResponse response, String progress)
      throws NodeUnreachableException {
    success(node, response);
    return new Wait(progress);
  }

  private static <T extends Record> T read(NodeSession node, String path, Class<T> type)
      throws NodeUnreachableException {
    return Documents.read(success(node, node.get(path)), type);
  }

  /** A node that rejects a request for now counts as one that does not answer. */
  private static JsonNode success(NodeSession node, NodeResponse response)
      throws NodeUnreachableException {
    if (response.isDone()) return response.tree();
    String rejection = "the node at " + node.node() + " rejects a request";
    if (DENIALS.contains(response.status()))
      throw StoppedException.of("Cannot resize the ring: " + rejection, response);
    throw new NodeUnreachableException(rejection + ": " + String.join("; ", response.reasons()));
  }

  private NodeSession at(String address) {
    return new NodeSession(session.client(), address, session.console());
  }
}
