package io.gramme.http.admin;

import io.gramme.cluster.access.AccessCatalog;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.Level;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.SecurityLevels;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.documents.AccessCounts;
import io.gramme.documents.NodeSelf;
import io.gramme.documents.SecurityStatus;
import io.gramme.documents.SecurityStatus.Step;
import io.gramme.documents.TlsStatus;
import io.gramme.documents.overview.Installation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The protection of the ring: its levels, its members, and what prevents the next level.
 *
 * @param nodes the level of this node
 * @param catalog the users and the other levels
 * @param members all members of the ring
 */
record SecurityState(NodeLevel nodes, AccessCatalog catalog, List<MemberState> members) {

  /**
   * A member of the ring.
   *
   * @param isReachable whether it has described itself
   * @param hadCertificate whether it had a certificate at its last known start
   * @param tls empty if it is unreachable or has no certificate
   * @param counts those of its access check
   */
  record MemberState(
      String id,
      boolean isReachable,
      boolean hadCertificate,
      Optional<TlsStatus> tls,
      AccessCounts counts) {

    /** A member that has described itself. */
    static MemberState of(String id, NodeSelf self) {
      AccessCounts counts = self.access().orElse(AccessCounts.NONE);
      return new MemberState(id, true, self.tls().isPresent(), self.tls(), counts);
    }

    static MemberState unreachable(String id, boolean hadCertificate) {
      return new MemberState(id, false, hadCertificate, Optional.empty(), AccessCounts.NONE);
    }

    SecurityStatus.Member document() {
      return new SecurityStatus.Member(
          id,
          isReachable,
          isReachable ? Optional.of(level().text()) : Optional.empty(),
          tls.map(TlsStatus::certificate),
          tls.map(TlsStatus::encryptedPeers),
          tls.map(TlsStatus::peers),
          counts.refusalsSince());
    }

    private NodeLevel level() {
      return tls.flatMap(it -> Level.parse(NodeLevel.class, it.level())).orElse(NodeLevel.OFF);
    }
  }

  SecurityLevels levels() {
    return catalog.levels();
  }

  /** The reasons why the ring cannot change to a level for clients. */
  List<String> blockers(ClientLevel next) {
    if (next == ClientLevel.ACCEPT)
      return levels().access() == AccessLevel.ENFORCE
          ? List.of(
              "users would send their secrets over http: first, "
                  + Installation.PROGRAM
                  + " secure access off")
          : List.of();
    List<String> reasons = new ArrayList<>();
    for (MemberState member : members) {
      if (member.hadCertificate()) continue;
      reasons.add(
          member.id()
              + (member.isReachable()
                  ? " has no certificate"
                  : " is unreachable, and not known to have a certificate"));
    }
    return reasons;
  }

  /**
   * The reasons why the ring cannot change to a level for the permissions of users.
   *
   * @param isForced whether requests that would be rejected are no reason
   */
  List<String> blockers(AccessLevel next, boolean isForced) {
    if (next != AccessLevel.ENFORCE || levels().access() == next) return List.of();
    List<String> reasons = new ArrayList<>();
    if (levels().access() == AccessLevel.OFF)
      reasons.add(
          "first, "
              + Installation.PROGRAM
              + " secure access watch, to see what enforce would reject");
    if (levels().clients() != ClientLevel.REQUIRE) reasons.addAll(blockers(ClientLevel.REQUIRE));
    if (refusals() > 0 && !isForced)
      reasons.add(
          "in the last hour, enforce would have rejected "
              + refusals()
              + " requests; the audit log names them, and --force ignores them");
    return reasons;
  }

  /** The requests of the last hour that were rejected, or would have been. */
  private long refusals() {
    return members.stream().mapToLong(each -> each.counts().refusalsLastHour().orElse(0L)).sum();
  }

  /**
   * The document for operators.
   *
   * @param nodeBlockers the reasons why the ring cannot change to the next level of the nodes
   * @param isBehind whether this node may have missed changes
   */
  SecurityStatus document(List<String> nodeBlockers, boolean isBehind) {
    SecurityStatus.Steps steps =
        new SecurityStatus.Steps(
            next(nodes, NodeLevel.values()).map(level -> new Step(level.text(), nodeBlockers)),
            next(levels().clients(), ClientLevel.values())
                .map(level -> new Step(level.text(), blockers(level))),
            next(levels().access(), AccessLevel.values())
                .map(level -> new Step(level.text(), blockers(level, false))));
    return new SecurityStatus(
        nodes.text(),
        levels().clients().text(),
        levels().access().text(),
        members.stream().map(MemberState::document).toList(),
        steps,
        plainRequests(),
        refusals(),
        isBehind ? Optional.of(CatalogKeeper.CUT_OFF) : Optional.empty());
  }

  /** The next higher level; empty for the highest. */
  static <L extends Enum<L>> Optional<L> next(L current, L[] levels) {
    return current.ordinal() + 1 < levels.length
        ? Optional.of(levels[current.ordinal() + 1])
        : Optional.empty();
  }

  private AccessCounts.Unencrypted plainRequests() {
    List<AccessCounts.Unencrypted> all =
        members.stream().flatMap(each -> each.counts().plainRequests().stream()).toList();
    return new AccessCounts.Unencrypted(
        all.stream().mapToLong(AccessCounts.Unencrypted::lastHour).sum(),
        all.stream().flatMap(each -> each.addresses().stream()).distinct().sorted().toList());
  }
}
