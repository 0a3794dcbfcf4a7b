package io.gramme.service.security;

import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.tls.NodeTls;
import io.gramme.cluster.tls.RingLevel;
import io.gramme.cluster.tls.TlsReport;
import io.gramme.core.model.Feature;
import io.gramme.core.model.NodeId;
import io.gramme.service.AdminResult;
import io.gramme.service.NodeView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Changes the level of the connections between nodes. It rises by itself when all members have
 * certificates, unless an operator has chosen one. The other members adopt it when they probe this
 * node. It decides by their last reports, which are at most 15 s old. For an unreachable member, it
 * decides by the features in the ring state.
 */
public final class SteppedNodeLevels implements NodeLevels {

  private static final Duration MAX_WAIT = Duration.ofSeconds(15);
  private static final String NOT_OPEN = " lacks gramme.open = true, which lower levels need";

  private final NodeId self;
  private final NodeView view;
  private final NodeTls tls;
  private final Executor executor;

  /**
   * @param self this node
   * @param executor runs the checks while a change spreads
   */
  public SteppedNodeLevels(NodeId self, NodeView view, NodeTls tls, Executor executor) {
    this.self = self;
    this.view = view;
    this.tls = tls;
    this.executor = executor;
  }

  @Override
  public NodeLevel level() {
    return tls.level().level();
  }

  @Override
  public CompletionStage<List<String>> blockers(NodeLevel next) {
    return CompletableFuture.completedStage(reasonsAgainst(next));
  }

  @Override
  public boolean hadCertificate(NodeId member) {
    return !view.membersLacking(Feature.TLS).contains(member);
  }

  @Override
  public CompletionStage<AdminResult> change(NodeLevel next) {
    List<String> reasons = reasonsAgainst(next);
    if (!reasons.isEmpty())
      return CompletableFuture.completedStage(new AdminResult.Refused(reasons));
    RingLevel changed = tls.level().chosen(next);
    tls.adopt(changed);
    return Polling.untilDone(() -> adoption(changed), MAX_WAIT, executor);
  }

  /** Members that do this at the same time arrive at the same version. */
  @Override
  public void raise() {
    RingLevel now = tls.level();
    if (now.level() == NodeLevel.REQUIRE || !view.membershipStatus().mayServe()) return;
    if (now.isChosen() && !view.exposure().isClosed()) return;
    NodeLevel next = NodeLevel.values()[now.level().ordinal() + 1];
    if (next == NodeLevel.REQUIRE && !areAllEncrypted()) return;
    if (reasonsAgainst(next).isEmpty()) tls.adopt(now.changed(next));
  }

  /**
   * A report only counts its plain peers. If an unreachable member were taken for that peer, the
   * next level could end the connection between the two that still serve.
   */
  private boolean areAllEncrypted() {
    return Stream.concat(Stream.of(Optional.of(tls.report())), others().stream().map(tls::report))
        .allMatch(report -> report.filter(it -> it.encryptedPeers() == it.peers()).isPresent());
  }

  @Override
  public List<String> reasonsAgainstLowering() {
    List<String> reasons = new ArrayList<>();
    if (view.exposure().isClosed()) reasons.add(self + NOT_OPEN);
    for (NodeId member : others()) {
      Optional<TlsReport> report = tls.report(member);
      if (report.filter(TlsReport::isClosed).isPresent()) reasons.add(member + NOT_OPEN);
      else if (view.exposure().isExposed() && !view.peers().isReachable(member))
        reasons.add(member + " is unreachable, and not known to have gramme.open = true");
    }
    return reasons;
  }

  private List<String> reasonsAgainst(NodeLevel next) {
    NodeLevel now = tls.level().level();
    if (next == NodeLevel.OFF)
      return List.of(
          "only a node without a certificate has level off: at level accept, remove gramme.tls.dir"
              + " from one node after the other, and restart it");
    if (Math.abs(next.compareTo(now)) > 1)
      return List.of(
          "the level is " + now.text() + ", and it changes by one step: accept, speak, require");
    if (next == now) return List.of();
    if (next.compareTo(now) < 0) return reasonsAgainstLowering();
    Function<TlsReport, Optional<String>> isReady =
        next == NodeLevel.REQUIRE ? this::plainPeers : report -> Optional.empty();
    return Stream.concat(
            isReady.apply(tls.report()).map(reason -> self + reason).stream(),
            others().stream().flatMap(member -> objection(member, isReady).stream()))
        .toList();
  }

  private Optional<String> objection(NodeId member, Function<TlsReport, Optional<String>> isReady) {
    if (!view.peers().isReachable(member))
      return hadCertificate(member)
          ? Optional.empty()
          : Optional.of(member + " is unreachable, and not known to have a certificate");
    Optional<TlsReport> report = tls.report(member);
    if (report.isEmpty()) return Optional.of(member + " has no certificate");
    if (!report.get().level().equals(tls.level()))
      return Optional.of(member + " still has level " + report.get().level().level().text());
    return isReady.apply(report.get()).map(reason -> member + reason);
  }

  /** A report counts an unreachable peer as plain, because it has no connection. */
  private Optional<String> plainPeers(TlsReport report) {
    int plain = report.peers() - report.encryptedPeers();
    long unreachable = others().stream().filter(each -> !view.peers().isReachable(each)).count();
    return plain <= unreachable
        ? Optional.empty()
        : Optional.of(
            " has not encrypted its connections to " + plain + " of " + report.peers() + " peers");
  }

  private Set<NodeId> others() {
    Set<NodeId> others = new TreeSet<>();
    view.ring().ifPresent(ring -> others.addAll(ring.participants()));
    others.remove(self);
    return others;
  }

  /** A success if all reachable members apply a level. */
  private AdminResult adoption(RingLevel changed) {
    List<String> missing = new ArrayList<>();
    for (NodeId member : others())
      if (view.peers().isReachable(member) && !hasAdopted(member, changed))
        missing.add(member.value());
    return missing.isEmpty()
        ? AdminResult.done("all reachable members apply the level")
        : new AdminResult.NoAnswer(String.join(", ", missing));
  }

  private boolean hasAdopted(NodeId member, RingLevel changed) {
    return tls.report(member).filter(it -> it.level().compareTo(changed) >= 0).isPresent();
  }
}
