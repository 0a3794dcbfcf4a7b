package io.gramme.http.admin;

import io.gramme.access.AccessCatalog;
import io.gramme.access.AccessLevel;
import io.gramme.access.ClientLevel;
import io.gramme.access.GrantScope;
import io.gramme.access.Level;
import io.gramme.access.NodeLevel;
import io.gramme.access.Permission;
import io.gramme.access.SecurityLevels;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The protection of the ring: its levels, its members, and what prevents the next level.
 *
 * @param nodes the level of this node
 * @param catalog the users and the other levels
 * @param members all members of the ring
 */
record SecurityState(NodeLevel nodes, AccessCatalog catalog, List<MemberState> members) {

  private static final String LAST_HOUR = "last_hour";
  private static final String ADDRESSES = "addresses";
  private static final String REFUSALS_SINCE = "refusals_since";

  /**
   * A member of the ring.
   *
   * @param isReachable whether it has described itself
   * @param self its response to {@code GET /internal/self}; empty if it is unreachable
   * @param hadCertificate whether it had a certificate at its last known start
   */
  record MemberState(
      String id, boolean isReachable, Map<String, Object> self, boolean hadCertificate) {

    /** A member that has described itself. */
    MemberState(String id, Map<String, Object> self) {
      this(id, true, self, !object(self, "tls").isEmpty());
    }

    static MemberState unreachable(String id, boolean hadCertificate) {
      return new MemberState(id, false, Map.of(), hadCertificate);
    }

    /** The state of its certificate and connections. Nodes without a certificate have none. */
    Map<?, ?> tls() {
      return object(self, "tls");
    }

    /** The counts of its access check. */
    Map<?, ?> access() {
      return object(self, "access");
    }

    Map<String, Object> tree() {
      Map<String, Object> tree = new LinkedHashMap<>();
      tree.put("node", id);
      tree.put("reachable", isReachable);
      if (isReachable) tree.put("level", level().text());
      for (String field : List.of("certificate", "encrypted_peers", "peers"))
        if (tls().containsKey(field)) tree.put(field, tls().get(field));
      Object since = access().get(REFUSALS_SINCE);
      if (since != null) tree.put(REFUSALS_SINCE, since);
      return tree;
    }

    NodeLevel level() {
      return Level.parse(NodeLevel.class, String.valueOf(tls().get("level"))).orElse(NodeLevel.OFF);
    }
  }

  private static Map<?, ?> object(Map<?, ?> tree, String name) {
    return tree.get(name) instanceof Map<?, ?> object ? object : Map.of();
  }

  private static long number(Map<?, ?> tree, String name) {
    return tree.get(name) instanceof Number number ? number.longValue() : 0;
  }

  SecurityLevels levels() {
    return catalog.levels();
  }

  /** The reasons why the ring cannot change to a level for clients. */
  List<String> blockers(ClientLevel next) {
    if (next == ClientLevel.ACCEPT)
      return levels().access() == AccessLevel.ENFORCE
          ? List.of(
              "users would send their secrets over http: first, scripts/gramme secure access off")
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
      reasons.add("first, scripts/gramme secure access watch, to see what enforce would reject");
    if (levels().clients() != ClientLevel.REQUIRE)
      reasons.add("clients can use http: scripts/gramme secure clients require");
    if (catalog.users().values().stream()
        .noneMatch(user -> catalog.allows(user, Permission.SECURE, GrantScope.ANY)))
      reasons.add("no user has the permission secure: scripts/gramme grant NAME secure on any");
    if (refusals() > 0 && !isForced)
      reasons.add(
          "in the last hour, enforce would have rejected "
              + refusals()
              + " requests; the audit log names them, and --force ignores them");
    return reasons;
  }

  /** The requests of the last hour that were rejected, or would have been. */
  private long refusals() {
    return members.stream().mapToLong(each -> number(each.access(), "refusals_last_hour")).sum();
  }

  /**
   * The document for operators.
   *
   * @param nodeBlockers the reasons why the ring cannot change to the next level of the nodes
   */
  TreeMap<String, Object> tree(List<String> nodeBlockers) {
    TreeMap<String, Object> tree = new TreeMap<>();
    tree.put("nodes", nodes().text());
    tree.put("clients", levels().clients().text());
    tree.put("access", levels().access().text());
    tree.put("members", members.stream().map(MemberState::tree).toList());
    Map<String, Object> steps = new LinkedHashMap<>();
    next(nodes(), NodeLevel.values())
        .ifPresent(level -> steps.put("nodes", step(level, nodeBlockers)));
    next(levels().clients(), ClientLevel.values())
        .ifPresent(level -> steps.put("clients", step(level, blockers(level))));
    next(levels().access(), AccessLevel.values())
        .ifPresent(level -> steps.put("access", step(level, blockers(level, false))));
    tree.put("next", steps);
    tree.put("plain_requests", plainRequests());
    tree.put("refusals_last_hour", refusals());
    return tree;
  }

  /** The next higher level; empty for the highest. */
  static <L extends Enum<L>> Optional<L> next(L current, L[] levels) {
    return current.ordinal() + 1 < levels.length
        ? Optional.of(levels[current.ordinal() + 1])
        : Optional.empty();
  }

  private static Map<String, Object> step(Level level, List<String> blockers) {
    return Map.of("level", level.text(), "blocked_by", blockers);
  }

  private Map<String, Object> plainRequests() {
    long total = 0;
    TreeSet<String> addresses = new TreeSet<>();
    for (MemberState member : members) {
      Map<?, ?> plain = object(member.access(), "plain_requests");
      total += number(plain, LAST_HOUR);
      if (plain.get(ADDRESSES) instanceof List<?> list)
        list.forEach(each -> addresses.add(String.valueOf(each)));
    }
    return Map.of(LAST_HOUR, total, ADDRESSES, List.copyOf(addresses));
  }
}
