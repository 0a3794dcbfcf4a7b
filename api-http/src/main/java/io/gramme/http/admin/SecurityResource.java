package io.gramme.http.admin;

import io.gramme.api.limits.Limits;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.SecurityLevels;
import io.gramme.core.model.NodeId;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.NodeSelf;
import io.gramme.http.admin.SecurityState.MemberState;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.service.AdminResult;
import io.gramme.service.status.Admin;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The levels of protection of the ring. Thread-safe. */
public final class SecurityResource {

  private static final List<String> KINDS = List.of("nodes", "clients", "access");

  private final SecurityServices services;
  private final Admin admin;
  private final SecurityCounts counts;
  private final OperatorRequests requests;

  /**
   * @param counts the counts of this node
   */
  public SecurityResource(
      SecurityServices services, Admin admin, SecurityCounts counts, Limits limits) {
    this.services = services;
    this.admin = admin;
    this.counts = counts;
    this.requests = new OperatorRequests(limits);
  }

  /** {@code GET /admin/security}: the levels, the members, and what prevents the next levels. */
  public DeferredResponse levels(Request request) {
    return OperatorRequests.answered(shown());
  }

  /**
   * {@code POST /admin/security} with one level: {@code {"nodes": "speak"}}, {@code {"clients":
   * "require"}} or {@code {"access": "enforce", "force": false, "confirm": "3fa2c1d0"}}.
   */
  public DeferredResponse changeLevel(Request request) {
    return requests.posted(
        request, List.of("nodes", "clients", "access", "force", "confirm"), this::change);
  }

  private CompletionStage<AdminResult> change(Document document) {
    List<String> kinds = KINDS.stream().filter(document::has).toList();
    if (kinds.size() != 1)
      throw new IllegalArgumentException(
          "one of \"nodes\", \"clients\" and \"access\" is required");
    boolean isForced = document.flag("force");
    return switch (kinds.get(0)) {
      case "nodes" -> {
        NodeLevel next = document.level("nodes", NodeLevel.class);
        yield services.nodes().change(next).thenCompose(this::shownAfter);
      }
      case "clients" -> {
        ClientLevel next = document.level("clients", ClientLevel.class);
        yield change(
            state -> state.blockers(next), levels -> new SecurityLevels(next, levels.access()));
      }
      default -> {
        AccessLevel next = document.level("access", AccessLevel.class);
        String confirmed = document.has("confirm") ? document.text("confirm") : "";
        boolean closes = next == AccessLevel.ENFORCE;
        yield change(
            state -> {
              List<String> reasons = state.blockers(next, isForced);
              return reasons.isEmpty() && closes ? unconfirmedUsers(confirmed) : reasons;
            },
            levels -> closes ? SecurityLevels.STRICT : new SecurityLevels(levels.clients(), next));
      }
    };
  }

  private List<String> unconfirmedUsers(String confirmed) {
    return services.access().isOpen()
        ? new UserReview(services.access().catalog(), services.access().users()).unless(confirmed)
        : List.of();
  }

  private interface Blockers {
    List<String> of(SecurityState state);
  }

  private interface Step {
    SecurityLevels after(SecurityLevels levels);
  }

  private CompletionStage<AdminResult> change(Blockers blockers, Step step) {
    return state()
        .thenCompose(state -> {
          List<String> reasons = blockers.of(state);
          if (!reasons.isEmpty())
            return CompletableFuture.completedStage(new AdminResult.Refused(reasons));
          // The levels may have changed since the state was read.
          SecurityLevels levels = services.access().catalog().levels();
          SecurityLevels next = step.after(levels);
          List<String> closed =
              next.stricter(levels).equals(next)
                  ? List.of()
                  : services.nodes().reasonsAgainstLowering();
          return closed.isEmpty()
              ? services
                  .access()
                  .setLevels(next)
                  .thenCompose(this::shownAfter)
                  .thenApply(it -> unlessOutweighed(it, step))
              : CompletableFuture.completedStage(new AdminResult.Refused(closed));
        });
  }

  /**
   * Of concurrent levels the stricter wins. A node that has caught up with such a change meanwhile
   * no longer warns that it is behind, so this check follows that of the warning.
   */
  private AdminResult unlessOutweighed(AdminResult result, Step step) {
    SecurityLevels now = services.access().catalog().levels();
    return result instanceof AdminResult.Done && !step.after(now).equals(now)
        ? AdminResult.refused(
            "another command has set other levels meanwhile: check them, and repeat this one")
        : result;
  }

  private CompletionStage<AdminResult> shownAfter(AdminResult result) {
    return result instanceof AdminResult.Done ? shown() : CompletableFuture.completedStage(result);
  }

  private CompletionStage<AdminResult> shown() {
    return state()
        .thenCompose(state ->
            SecurityState.next(state.nodes(), NodeLevel.values())
                .map(services.nodes()::blockers)
                .orElseGet(() -> CompletableFuture.completedStage(List.of()))
                .thenApply(blockers ->
                    new AdminResult.Done(state.document(blockers, services.access().isBehind()))));
  }

  /** Asks all members at the same time. */
  private CompletionStage<SecurityState> state() {
    List<CompletableFuture<MemberState>> members = new ArrayList<>();
    for (MemberStatus member : admin.members()) if (!member.isSelf()) members.add(state(member));
    NodeSelf self = admin.self();
    MemberState own =
        new MemberState(self.id(), true, self.tls().isPresent(), self.tls(), counts.all());
    return CompletableFuture.allOf(members.toArray(CompletableFuture[]::new))
        .thenApply(all ->
            new SecurityState(
                services.nodes().level(),
                services.access().catalog(),
                Stream.concat(Stream.of(own), members.stream().map(CompletableFuture::join))
                    .sorted((a, b) -> a.id().compareTo(b.id()))
                    .toList()));
  }

  private CompletableFuture<MemberState> state(MemberStatus member) {
    String id = member.id();
    return services
        .members()
        .self(member.http())
        .thenApply(self -> self.map(it -> MemberState.of(id, it)).orElseGet(() -> unreachable(id)))
        .toCompletableFuture();
  }

  private MemberState unreachable(String id) {
    return MemberState.unreachable(id, services.nodes().hadCertificate(new NodeId(id)));
  }
}
