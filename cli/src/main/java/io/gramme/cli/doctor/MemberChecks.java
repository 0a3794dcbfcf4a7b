package io.gramme.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.RingBoundary;
import io.gramme.config.ListeningAddress;
import io.gramme.documents.Documents;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.NodeSelf;
import io.gramme.documents.ReachedPorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The checks of other members for {@code gramme doctor}: whether they respond, whether they reach
 * this node, and their clocks.
 *
 * @param session asks the node of this host
 * @param clock the clock of this machine, in milliseconds since 1970
 */
record MemberChecks(NodeSession session, LongSupplier clock) {

  private static final int MAX_MEMBERS = 5;
  private static final long MAX_SKEW_MILLIS = 1_000;
  private static final String CLOCK = "clock";
  private static final String MEMBERS = "members";
  private static final String PORTS = "ports";
  private static final String OPEN_PORTS =
      "Open the HTTP port and the 16 ports from gramme.artery.base-port on in the firewall.";

  /**
   * Another node.
   *
   * @param self the id under which it lists this node; empty for a seed that is no known member
   */
  private record Peer(NodeSession session, String self) {}

  /**
   * Checks the first members.
   *
   * @param seeds the addresses in the settings
   * @param isRunning whether the node of this host runs, so that it knows all members
   * @param free the addresses of this node, if no process uses them
   */
  List<Diagnosis> all(List<String> seeds, boolean isRunning, List<ListeningAddress> free) {
    Map<String, Peer> others = new LinkedHashMap<>();
    seeds.forEach(seed -> others.put(seed, new Peer(new NodeSession(session.client(), seed), "")));
    if (isRunning) others.putAll(members());
    List<Diagnosis> all = new ArrayList<>();
    try (PortListeners listeners = PortListeners.open(free)) {
      others.values().stream()
          .limit(MAX_MEMBERS)
          .forEach(each -> all.addAll(check(each, listeners)));
    } catch (IOException e) {
      all.add(new Diagnosis(PORTS, e.toString(), "Repeat the command."));
    }
    return all;
  }

  /** Returns the other members by their addresses. */
  private Map<String, Peer> members() {
    Map<String, Peer> others = new LinkedHashMap<>();
    try {
      List<MemberStatus> members = members(session.brief());
      String self =
          members.stream()
              .filter(MemberStatus::isSelf)
              .map(MemberStatus::id)
              .findFirst()
              .orElse("");
      // The command runs on the host of the node, so it reaches the members as the node does.
      List<String> own =
          members.stream().filter(MemberStatus::isSelf).map(MemberStatus::http).toList();
      RingBoundary ring = RingBoundary.of(session.client(), own).around(Documents.tree(members));
      for (MemberStatus each : members)
        if (!each.isSelf()) others.put(each.http(), new Peer(session.with(each, ring), self));
    } catch (NodeUnreachableException e) {
      // The node is starting. The seeds remain.
    }
    return others;
  }

  /**
   * @param listeners the open ports of this node; none if it runs
   */
  private List<Diagnosis> check(Peer member, PortListeners listeners) {
    NodeSession other = member.session().brief();
    String address = other.node();
    String self = member.self();
    try {
      long before = clock.getAsLong();
      JsonNode response = other.get("/internal/self").tree();
      long after = clock.getAsLong();
      List<Diagnosis> all = new ArrayList<>();
      Optional<Long> peer =
          Documents.tryRead(response, NodeSelf.class).flatMap(NodeSelf::clockMillis);
      all.add(clock(address, peer.orElse(after), before, after));
      if (!self.isEmpty())
        for (MemberStatus each : members(other))
          if (each.id().equals(self)) all.add(reachability(address, each));
      if (!listeners.ports().isEmpty()) all.add(connectBack(member.session(), listeners));
      return all;
    } catch (NodeUnreachableException e) {
      return List.of(
          new Diagnosis(
              MEMBERS,
              address + " does not respond",
              "Start it, or open its ports. If its address has changed, correct gramme.seeds."));
    }
  }

  private Diagnosis connectBack(NodeSession other, PortListeners listeners)
      throws NodeUnreachableException {
    NodeResponse response = other.get("/admin/connect-back?" + listeners.query());
    Optional<ReachedPorts> ports = Documents.tryRead(response.tree(), ReachedPorts.class);
    if (!response.isDone() || ports.isEmpty())
      return Diagnosis.good(
          PORTS, other.node() + " has not checked them: " + response.reasons().get(0));
    List<Integer> missing = new ArrayList<>(listeners.ports());
    missing.removeAll(ports.get().reached());
    String host = ports.get().address();
    return Diagnosis.of(
        PORTS,
        other.node()
            + (missing.isEmpty()
                ? " reaches them at " + host
                : " does not reach " + host + " at " + missing.get(0) + others(missing)),
        !missing.isEmpty(),
        OPEN_PORTS);
  }

  private static String others(List<Integer> ports) {
    return ports.size() == 1 ? "" : " and " + (ports.size() - 1) + " other ports";
  }

  /** The members of a node; none if it rejects the request. */
  private static List<MemberStatus> members(NodeSession node) throws NodeUnreachableException {
    JsonNode members = node.get("/admin/members").tree();
    return members.isArray() ? Documents.readList(members, MemberStatus.class) : List.of();
  }

  private static Diagnosis reachability(String address, MemberStatus self) {
    boolean isReachable = self.isReachable();
    return Diagnosis.of(
        MEMBERS,
        address + (isReachable ? " reaches this node" : " does not reach this node"),
        !isReachable,
        OPEN_PORTS);
  }

  /** The peer read its clock between two times of this one. */
  private static Diagnosis clock(String address, long peer, long before, long after) {
    long skew = peer < before ? before - peer : Math.max(0, peer - after);
    return Diagnosis.of(
        CLOCK,
        "differs by " + skew + " ms from " + address,
        skew > MAX_SKEW_MILLIS,
        "Correct the clock that differs from the others: chronyc makestep");
  }
}
