package io.gramme.service.overview;

import io.gramme.buckets.BucketCatalog;
import io.gramme.liveness.Peers;
import io.gramme.model.NodeId;
import io.gramme.overview.CommandLine;
import io.gramme.overview.Installation;
import io.gramme.overview.Report;
import io.gramme.ring.Ring;
import io.gramme.service.NodeView;
import io.gramme.service.status.Admin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Asks all members for their reports at the same time. */
public final class OverviewService implements Overview {

  /** The time after which a round does not wait for further reports. */
  private static final Duration TIMEOUT = Duration.ofMillis(700);

  private static final Duration LIFETIME = Duration.ofSeconds(1);

  private final NodeId self;
  private final Admin admin;
  private final NodeView view;
  private final NodeReport own;
  private final CommandLine commandLine;
  private final SharedResult<SortedMap<String, Object>> shared =
      new SharedResult<>(this::ask, LIFETIME, System::nanoTime);
  private final MemberReports reports;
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
  public SortedMap<String, Object> report() {
    return own.tree();
  }

  @Override
  public CompletionStage<SortedMap<String, Object>> cluster() {
    return shared.get();
  }

  /**
   * Updates the report of this node, and requests those of others that are due. Call it about once
   * a second.
   */
  public void sample() {
    own.sample();
    Set<String> due = new HashSet<>();
    for (Peers.Peer peer : view.peers().byId().values()) {
      if (!peer.isReachable()) reports.onUnreachable(peer.id());
      else if (reports.isDue(peer.id(), peer.address())) due.add(peer.id().value());
    }
    if (due.isEmpty()) return;
    members().stream().filter(member -> due.contains(member.text("id"))).forEach(this::request);
  }

  private CompletableFuture<Optional<Report>> request(Report member) {
    NodeId id = new NodeId(member.text("id"));
    String address = view.peers().peer(id).map(Peers.Peer::address).orElse("");
    return reports.request(id, member.text("http"), address);
  }

  private CompletionStage<SortedMap<String, Object>> ask() {
    long startNanos = System.nanoTime();
    Optional<Ring> ring = view.ring();
    List<Report> members = members();
    List<CompletableFuture<Optional<Report>>> requests = new ArrayList<>();
    for (Report member : members) requests.add(report(member));
    return CompletableFuture.allOf(requests.toArray(CompletableFuture[]::new))
        .thenApplyAsync(
            all -> {
              SortedMap<String, Object> tree =
                  document(ring, members, requests.stream().map(CompletableFuture::join).toList());
              tree.put(
                  "took_millis", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
              return tree;
            });
  }

  /** The members of the ring; without a ring, this node. */
  private List<Report> members() {
    List<SortedMap<String, Object>> members = admin.members();
    if (!members.isEmpty()) return members.stream().map(Report::new).toList();
    Map<String, Object> alone = new HashMap<>(admin.self());
    alone.put("self", true);
    return List.of(new Report(alone));
  }

  private CompletableFuture<Optional<Report>> report(Report member) {
    if (member.has("self"))
      return CompletableFuture.completedFuture(Optional.of(new Report(own.tree())));
    // Each round would wait for the timeout.
    return member.has("reachable")
        ? request(member)
        : CompletableFuture.completedFuture(Optional.empty());
  }

  private SortedMap<String, Object> document(
      Optional<Ring> ring, List<Report> members, List<Optional<Report>> received) {
    long now = view.nowMillis();
    List<MemberReply> replies = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) replies.add(reply(members.get(i), received.get(i)));
    Optional<RingSummary> summary = ring.map(known -> summary(known, RaisedBucket.in(replies)));
    return new OverviewDocument(self, now, summary, replies, view.state().staged(), commandLine)
        .tree();
  }

  private RingSummary summary(Ring ring, List<RaisedBucket> raised) {
    BucketCatalog catalog = view.catalog().orElse(BucketCatalog.EMPTY);
    RingSummary summary =
        lastSummary
            .filter(known -> known.isOf(ring, catalog, raised))
            .orElseGet(() -> new RingSummary(ring, catalog, raised));
    lastSummary = Optional.of(summary);
    return summary;
  }

  private MemberReply reply(Report member, Optional<Report> report) {
    NodeId id = new NodeId(member.text("id"));
    long unreachable = own.unreachableSinceMillis(id);
    return new MemberReply(
        member,
        report,
        unreachable > 0 ? unreachable : reports.silentSinceMillis(id),
        report
            .filter(it -> !it.isEmpty())
            .map(Installation::in)
            .orElseGet(() -> reports.installation(id)));
  }
}
