package io.gramme.cli.ring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.WatchLoop;
import io.gramme.documents.AntiEntropyStatus;
import io.gramme.documents.Confirmation;
import io.gramme.documents.Consistency;
import io.gramme.documents.Documents;
import io.gramme.documents.HintStatus;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.RingStatus;
import io.gramme.documents.SlowList;
import io.gramme.documents.TransferStatus;
import java.util.List;

/** The commands that show the state of a ring, and that pause and resume its transfers. */
public final class StatusCommands {

  /** A node that responds but is not ready is a refusal, not an unreachable node. */
  private static final int NOT_READY = 409;

  private static final String TRANSFERS = "/admin/transfers";

  private StatusCommands() {}

  public static List<Action> all() {
    return List.of(
        Action.of(
            "ring",
            "Shows the ring: version, partitions per member, transfers, history.",
            "ring",
            List.of(),
            (session, parsed) -> session.get("/admin/ring"),
            tree -> AdminView.ring(Documents.read(tree, RingStatus.class))),
        Action.of(
                "members",
                "Shows the members, and which of them the node reaches.",
                "members",
                List.of(),
                (session, parsed) -> session.get("/admin/members"),
                tree -> AdminView.members(Documents.readList(tree, MemberStatus.class)))
            .withLoop(WatchLoop.endless()),
        Action.of(
                "transfers",
                "Shows the partition transfers of all members.",
                "transfers",
                List.of(),
                StatusCommands::transfers,
                tree -> BackgroundView.transfers(MemberResponse.all(tree, TransferStatus.class)))
            .withExample("transfers --watch")
            .withLoop(new WatchLoop(StatusCommands::movingPartitions, "partitions")),
        Action.of(
                "hints",
                "Shows the hints that members store for unreachable nodes.",
                "hints",
                List.of(),
                (session, parsed) -> session.sendToAll("GET", "/admin/hints"),
                tree -> BackgroundView.hints(MemberResponse.all(tree, HintStatus.class)))
            .withExample("hints --watch")
            .withLoop(new WatchLoop(StatusCommands::storedHints, "hints")),
        Action.of(
                "anti-entropy",
                "Shows the comparison of replicas, and the limit of background work per node.",
                "anti-entropy",
                List.of(),
                (session, parsed) -> session.sendToAll("GET", "/admin/anti-entropy"),
                tree ->
                    BackgroundView.antiEntropy(MemberResponse.all(tree, AntiEntropyStatus.class)))
            .withLoop(WatchLoop.endless()),
        Action.of(
                "slow",
                "Shows the latest slow requests of all members, and where they waited.",
                "slow",
                List.of(),
                (session, parsed) -> session.sendToAll("GET", "/admin/slow"),
                tree ->
                    new SlowView(MemberResponse.all(tree, SlowList.class))
                        .lines(System.currentTimeMillis()))
            .withLoop(WatchLoop.endless()),
        Action.of(
            "consistency",
            "Shows how often reads miss the latest acknowledged write, for each r and w.",
            "consistency",
            List.of(),
            (session, parsed) -> session.sendToAll("GET", "/admin/consistency"),
            tree -> new ConsistencyView(MemberResponse.all(tree, Consistency.class)).lines()),
        Action.of(
            "pause",
            "Pauses the transfers of all members until resume, also across restarts.",
            "pause",
            List.of(),
            (session, parsed) -> session.sendToAll("POST", TRANSFERS + "/pause"),
            tree -> BackgroundView.confirmations(MemberResponse.all(tree, Confirmation.class))),
        Action.of(
            "resume",
            "Resumes the transfers of all members.",
            "resume",
            List.of(),
            (session, parsed) -> session.sendToAll("POST", TRANSFERS + "/resume"),
            tree -> BackgroundView.confirmations(MemberResponse.all(tree, Confirmation.class))));
  }

  /** Reads the transfers of all members. With {@code --watch}, the ring's stages show the end. */
  private static NodeResponse transfers(NodeSession session, Action.ParsedArguments parsed)
      throws NodeUnreachableException {
    NodeResponse all = session.sendToAll("GET", TRANSFERS);
    if (!parsed.isWatching() || !all.isDone()) return all;
    NodeResponse ring = session.get("/admin/ring");
    if (!ring.isDone()) return ring;
    ObjectNode result = all.tree().deepCopy();
    result.set("stages", ring.tree().path("stages"));
    return NodeResponse.of(result);
  }

  private static long movingPartitions(JsonNode tree) {
    JsonNode stages = tree.path("stages");
    return stages.isMissingNode() ? 0 : Documents.read(stages, RingStatus.Stages.class).moving();
  }

  private static long storedHints(JsonNode tree) {
    return MemberResponse.all(tree, HintStatus.class).stream()
        .mapToLong(member -> member.document().map(HintStatus::hints).orElse(0L))
        .sum();
  }

  /** Reads the description of one node, and whether it is ready. */
  static NodeResponse status(NodeSession session) throws NodeUnreachableException {
    NodeResponse self = session.get("/internal/self");
    if (!self.isDone()) return self;
    ObjectNode result = NodeSession.document();
    result.set("self", self.tree());
    NodeResponse health = session.get("/health/ready");
    result.set("health", health.tree());
    if (health.isDone() && health.tree().path("warnings").isEmpty()) return NodeResponse.of(result);
    String state = health.isDone() ? " cannot serve all requests." : " is not ready.";
    return new NodeResponse(NOT_READY, result, "The node at " + session.node() + state);
  }
}
