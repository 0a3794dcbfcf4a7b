package io.gramme.service.overview;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.NodeIdentity;
import io.gramme.documents.NodeSelf;
import io.gramme.documents.overview.ClusterOverview;
import io.gramme.documents.overview.MemberReport;
import io.gramme.documents.overview.MissingVotes;
import io.gramme.documents.overview.RaisedBucket;
import io.gramme.replica.hints.HintsView;
import io.gramme.service.NodeView;
import io.gramme.service.overview.findings.CommandLine;
import io.gramme.service.status.Admin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Asks all members for their reports at the same time. */
public final class OverviewService implements Overview {

  /** The time after which a round does not wait for further reports. */
  private static final Duration TIMEOUT = Duration.ofMillis(700);

  /** A plan objects to a member without a report, so a busy one has more than one round. */
  private static final int ROUNDS_FOR_VOTES = 3;

  private static final Duration LIFETIME = Duration.ofSeconds(1);

  private static final String LEAVING =
      "this node leaves the ring, or its leave is staged; it serves until it has left";

  private final NodeId self;
  private final Admin admin;
  private final NodeView view;
  private final NodeReport own;
  private final CommandLine commandLine;
  private final SharedResult<ClusterOverview> shared =
      new SharedResult<>(this::ask, LIFETIME, System::nanoTime);
  private final SharedResult<List<String>> unsettled =
      new SharedResult<>(this::checkSettled, LIFETIME, System::nanoTime);
  private final SharedResult<List<String>> againstStop =
      new SharedResult<>(this::checkStop, LIFETIME, System::nanoTime);
  private final MemberReports reports;
  private volatile boolean hasSettled;
  private volatile Optional<RingSummary> lastSummary = Optional.empty();

  /**
   * @param self the id of this node
   * @param own the report of this node
   * @param client the client for the other members
   * @param commandLine the command line of the operator of this node
   */
  public OverviewService(
      NodeId self,
      Admin admin,
      NodeView view,
      NodeReport own,
      MemberClient client,
      CommandLine commandLine) {
    this.self = self;
    this.admin = admin;
    this.view = view;
    this.own = own;
    this.reports = new MemberReports(self, client, TIMEOUT, view::nowMillis);
    this.commandLine = commandLine;
  }

  @Override
  public MemberReport report() {
    return own.report();
  }

  @Override
  public CompletionStage<ClusterOverview> cluster() {
    return shared.get();
  }

  @Override
  public CompletionStage<Admin.Readiness> settled() {
    Admin.Readiness readiness = admin.readiness();
    if (readiness.isReady() && admin.isLeaving())
      return CompletableFuture.completedStage(
          new Admin.Readiness(List.of(LEAVING), readiness.warnings()));
    return hasSettled || !readiness.isReady()
        ? CompletableFuture.completedStage(readiness)
        : unsettled.get().thenApply(reasons -> new Admin.Readiness(reasons, readiness.warnings()));
  }

  @Override
  public CompletionStage<List<String>> reasonsAgainstStop() {
    if (!view.isStateRead())
      return CompletableFuture.completedStage(List.of(self + " is starting. Repeat this check."));
    if (view.ring().filter(ring -> ring.participants().contains(self)).isPresent())
      return againstStop.get();
    return CompletableFuture.completedStage(reasonsOutsideRing(self, view.hints()));
  }

  /** The hints of a node that has left can be acknowledged writes. */
  static List<String> reasonsOutsideRing(NodeId self, HintsView hints) {
    if (hints.document().deliverable() > 0) return List.of(self + " still delivers hints.");
    if (hints.isCounted()) return List.of();
    return List.of(
        hints.isCounting()
            ? self + " still counts its hints. Repeat this check."
            : self + " cannot count its hints. Its log has the cause.");
  }

  private CompletionStage<List<String>> checkStop() {
    Optional<Ring> ring = view.ring();
    return replies(this::presentReport)
        .thenApply(replies -> summaryOf(ring, replies).stopCheck().publicReasons());
  }

  /** An earlier report would hide a member that has just stopped to respond. */
  private CompletableFuture<Optional<MemberReport>> presentReport(MemberStatus member) {
    return report(member)
        .thenApply(report ->
            report.filter(any -> reports.silentSinceMillis(new NodeId(member.id())) == 0));
  }

  private CompletionStage<List<String>> checkSettled() {
    Optional<Ring> ring = view.ring();
    return replies(member -> member.isSelf() ? report(member) : request(member))
        .thenApply(replies -> {
          List<String> reasons =
              ring.map(it -> reasonsToWait(it, replies)).orElse(List.of("this node has no ring"));
          if (reasons.isEmpty()) hasSettled = true;
          return reasons;
        });
  }

  private List<String> reasonsToWait(Ring ring, List<MemberReply> replies) {
    BucketCatalog catalog = view.catalog().orElse(BucketCatalog.EMPTY);
    int maxReplicas = Math.max(ring.version().replicas(), catalog.maxReplicas());
    // Anti-entropy has no pairs until it has received the ring.
    Optional<Set<Integer>> unverified =
        Optional.of(view.antiEntropy())
            .filter(it -> !it.pairs().isEmpty())
            .map(it -> it.unverified());
    int clusterSize = admin.self().cluster().clusterSize().orElse(0);
    return new SettledCheck(self, ring, maxReplicas, replies, clusterSize)
        .reasons(unverified, view.reports().withoutVote());
  }

  /**
   * Asks all members in which partitions they do not vote. The result omits members that do not
   * respond in time, or that do not know it yet.
   */
  public CompletionStage<Map<NodeId, Set<Integer>>> withoutVote() {
    Map<NodeId, Set<Integer>> all = new ConcurrentHashMap<>();
    List<CompletableFuture<?>> requests = new ArrayList<>();
    for (MemberStatus member : members())
      requests.add(
          missingVotes(member, ROUNDS_FOR_VOTES)
              .thenAccept(reported ->
                  reported.ifPresent(
                      votes -> all.put(new NodeId(member.id()), Set.copyOf(votes.partitions())))));
    return CompletableFuture.allOf(requests.toArray(CompletableFuture[]::new))
        .thenApply(done -> Map.copyOf(all));
  }

  /**
   * Asks members for their reports, by their ids. That of a member without a response is {@link
   * MemberReport#NONE}. The stage completes as that of {@link #cluster} does.
   */
  public CompletionStage<Map<String, MemberReport>> reportsOf(List<MemberStatus> members) {
    Map<String, MemberReport> all = new ConcurrentHashMap<>();
    return CompletableFuture.allOf(
            members.stream()
                .map(it ->
                    report(it).thenAccept(of -> all.put(it.id(), of.orElse(MemberReport.NONE))))
                .toArray(CompletableFuture[]::new))
        .thenApply(done -> Map.copyOf(all));
  }

  private CompletableFuture<Optional<MissingVotes>> missingVotes(MemberStatus member, int rounds) {
    return report(member)
        .thenApply(report -> report.flatMap(MemberReport::missingVotes))
        .thenCompose(votes ->
            votes.isPresent() || rounds == 1
                ? CompletableFuture.completedFuture(votes)
                : missingVotes(member, rounds - 1));
  }

  /**
   * Updates the report of this node, and requests those of others that are due. Call it about once
   * a second.
   */
  public void sample() {
    own.sample();
    view.probeAnswers()
        .forEach((member, answer) -> {
          if (view.state().identity().excludes(answer.ring())) reports.onOtherRing(member);
        });
    Set<String> due = new HashSet<>();
    for (Peers.Peer peer : view.peers().byId().values()) {
      if (!peer.isReachable()) reports.onUnreachable(peer.id());
      else if (reports.isDue(peer.id(), peer.address())) due.add(peer.id().value());
    }
    if (due.isEmpty()) return;
    members().stream().filter(member -> due.contains(member.id())).forEach(this::request);
  }

  private CompletableFuture<Optional<MemberReport>> request(MemberStatus member) {
    NodeId id = new NodeId(member.id());
    String address = view.peers().peer(id).map(Peers.Peer::address).orElse("");
    return reports.request(id, member.http(), address);
  }

  private CompletionStage<ClusterOverview> ask() {
    long startNanos = System.nanoTime();
    Optional<Ring> ring = view.ring();
    return replies(this::report)
        .thenApply(replies ->
            summaryOf(ring, replies)
                .overview(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos)));
  }

  private CompletionStage<List<MemberReply>> replies(
      Function<MemberStatus, CompletableFuture<Optional<MemberReport>>> ask) {
    List<CompletableFuture<MemberReply>> requests =
        members().stream()
            .map(member -> ask.apply(member).thenApply(it -> reply(member, it)))
            .toList();
    return CompletableFuture.allOf(requests.toArray(CompletableFuture[]::new))
        .thenApplyAsync(all -> requests.stream().map(CompletableFuture::join).toList());
  }

  /** The members of the ring; without a ring, this node. */
  private List<MemberStatus> members() {
    List<MemberStatus> members = admin.members();
    return members.isEmpty() ? List.of(alone(admin.self())) : members;
  }

  private static MemberStatus alone(NodeSelf self) {
    NodeIdentity node = self.identity();
    return new MemberStatus(
        node.id(),
        node.capacity(),
        node.zone(),
        0,
        true,
        true,
        node.http(),
        self.version(),
        "",
        "");
  }

  private CompletableFuture<Optional<MemberReport>> report(MemberStatus member) {
    if (member.isSelf()) return CompletableFuture.completedFuture(Optional.of(own.report()));
    // Each round would wait for the timeout.
    return member.isReachable()
        ? request(member)
        : CompletableFuture.completedFuture(Optional.empty());
  }

  private ClusterSummary summaryOf(Optional<Ring> ring, List<MemberReply> replies) {
    long now = view.nowMillis();
    List<RaisedBucket> raised =
        RaisedBucket.in(replies.stream().map(MemberReply::reported).toList());
    Optional<RingSummary> summary = ring.map(known -> summary(known, raised));
    return new ClusterSummary(self, now, summary, replies, view.state().staged(), commandLine);
  }

  private RingSummary summary(Ring ring, List<RaisedBucket> raised) {
    BucketCatalog catalog = view.catalog().orElse(BucketCatalog.EMPTY);
    RingSummary summary =
        lastSummary
            .filter(known -> known.isOf(ring, catalog, raised, view.writesFormat6()))
            .orElseGet(() -> new RingSummary(ring, catalog, raised, view.writesFormat6()));
    lastSummary = Optional.of(summary);
    return summary;
  }

  private MemberReply reply(MemberStatus member, Optional<MemberReport> report) {
    NodeId id = new NodeId(member.id());
    long unreachable = own.unreachableSinceMillis(id);
    return new MemberReply(
        member,
        report,
        unreachable > 0 ? unreachable : reports.silentSinceMillis(id),
        report
            .filter(it -> !it.isEmpty())
            .map(MemberReport::installation)
            .orElseGet(() -> reports.installation(id)));
  }
}
