package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The nodes that this one probes, and their last answers. It ignores answers of other nodes. For a
 * node that it rejects, it stores the answer but no address.
 *
 * @param endpoints the nodes to probe and their HTTP addresses
 * @param addresses the addresses of their actors
 * @param lastAnswers the last answer of each
 * @param writesFormat6 whether this node does
 */
record PeerTable(
    PeerEndpoints endpoints,
    PeerAddresses addresses,
    SortedMap<NodeId, ProbeAnswer> lastAnswers,
    boolean writesFormat6) {

  static final PeerTable NONE =
      new PeerTable(PeerEndpoints.NONE, PeerAddresses.NONE, Collections.emptySortedMap(), false);

  private static final int MAX_CONCURRENT_PROBES = 8;

  /** A round counts if at least a quarter of the probed nodes have answered. */
  private static final int MIN_ANSWERING_DIVISOR = 4;

  /** A peer that has answered within this time is not probed again because of its own probe. */
  private static final long RECENT_ANSWER_MILLIS = 300;

  /**
   * If one member suspects a peer, all others probe it. The interval grows with the ring, so that
   * the peer receives at most 80 probes per second.
   */
  private static final long REPEAT_MILLIS_PER_MEMBER = 12;

  private static final long MIN_REPEAT_MILLIS = 1_200;

  /** Replaces the nodes to probe and removes the data of all others. */
  PeerTable withEndpoints(PeerEndpoints changed) {
    Predicate<NodeId> isProbed = id -> changed.of(id).isPresent();
    SortedMap<NodeId, ProbeAnswer> known = new TreeMap<>(lastAnswers);
    known.keySet().removeIf(isProbed.negate());
    return new PeerTable(
            changed,
            addresses.only(isProbed),
            Collections.unmodifiableSortedMap(known),
            writesFormat6)
        .withoutRejected();
  }

  /**
   * Rejects the nodes that cannot read format 6, from their next answer on. The last answer of the
   * last upgraded node can still be that of its earlier version.
   */
  PeerTable inFormat6() {
    if (writesFormat6) return this;
    SortedMap<NodeId, ProbeAnswer> known = new TreeMap<>(lastAnswers);
    known.values().removeIf(it -> !refusal(it).equals(it.refusal(endpoints.identity(), true)));
    return new PeerTable(endpoints, addresses, Collections.unmodifiableSortedMap(known), true);
  }

  private PeerTable withoutRejected() {
    return new PeerTable(
        endpoints, addresses.only(id -> !isRejected(id)), lastAnswers, writesFormat6);
  }

  /**
   * Whether an answer says something about the probed node: it has that id, or shows that another
   * ring has the address. It never concerns another node. Only the address book moves a node,
   * because it first checks that the node has left its address.
   */
  boolean counts(Probed probed) {
    return endpoints.of(probed.node()).filter(probed.http()::equals).isPresent()
        && (probed.answer().id().equals(probed.node()) || isOfAnotherRing(probed.answer()));
  }

  /** Adds the answer to a probe, if it {@link #counts}. */
  PeerTable answered(Probed probed, long nowMillis) {
    if (!counts(probed)) return this;
    ProbeAnswer answer = probed.answer();
    PeerAddresses updatedAddresses =
        refusal(answer).isPresent()
            ? addresses.only(id -> !id.equals(probed.node()))
            : addresses.answered(answer, pathsOf(answer).ofStart(answer.startId()), nowMillis);
    return new PeerTable(
        endpoints, updatedAddresses, withLast(probed.node(), answer), writesFormat6);
  }

  private boolean isOfAnotherRing(ProbeAnswer answer) {
    return endpoints.identity().excludes(answer.ring());
  }

  private RingPaths pathsOf(ProbeAnswer answer) {
    return answer.ring().isNone() && endpoints.participants().containsKey(answer.id())
        ? RingPaths.ofEmptyMember(endpoints.identity())
        : RingPaths.of(answer.ring());
  }

  /** Most answers do not change, and a large ring has many. */
  private SortedMap<NodeId, ProbeAnswer> withLast(NodeId peer, ProbeAnswer answer) {
    if (answer.equals(lastAnswers.get(peer))) return lastAnswers;
    SortedMap<NodeId, ProbeAnswer> known = new TreeMap<>(lastAnswers);
    known.put(peer, answer);
    return Collections.unmodifiableSortedMap(known);
  }

  /** Adds a start of a node that the Pekko cluster reports. */
  PeerTable reported(NodeStart reported, int startId, String address) {
    if (endpoints.of(reported.id()).isEmpty() || isRejected(reported.id())) return this;
    RingPaths paths = RingPaths.of(endpoints.identity()).ofStart(startId);
    return new PeerTable(
        endpoints, addresses.reported(reported, address, paths), lastAnswers, writesFormat6);
  }

  private boolean isRejected(NodeId id) {
    return lastAnswers.containsKey(id) && refusal(lastAnswers.get(id)).isPresent();
  }

  private Optional<String> refusal(ProbeAnswer answer) {
    return answer.refusal(endpoints.identity(), writesFormat6);
  }

  /** The answers of participants of the ring that are not rejected. */
  List<ProbeAnswer> ofParticipants(List<Probed> answers) {
    return answers.stream()
        .filter(this::counts)
        .map(Probed::answer)
        .filter(answer -> endpoints.participants().containsKey(answer.id()))
        .filter(answer -> refusal(answer).isEmpty())
        .toList();
  }

  /** The reasons why {@code later} rejects nodes, unless this table has them too. */
  List<String> newRefusals(PeerTable later) {
    boolean hasSameRing = endpoints.identity().equals(later.endpoints.identity());
    List<String> reasons = new ArrayList<>();
    later.lastAnswers.forEach((id, answer) -> {
      Optional<ProbeAnswer> before = Optional.ofNullable(lastAnswers.get(id));
      if (hasSameRing && before.filter(answer::equals).isPresent()) return;
      Optional<String> reason = later.refusal(answer);
      if (!reason.equals(before.flatMap(this::refusal))) reason.ifPresent(reasons::add);
    });
    return reasons;
  }

  /**
   * The number of ring members for {@link Bootstrap}; 0 while this node must stay out of clusters.
   */
  int ringSize() {
    return endpoints.mayJoin() ? endpoints.members() : 0;
  }

  /** The peers that are reachable from this node, and their addresses. */
  Peers peers(Function<PeerAddresses.Entry, ClusterReport> reports, long nowMillis) {
    return addresses.peers((id, entry) ->
        new Peers.Peer(
            id,
            entry.address(),
            entry.isReachable(reports.apply(entry), nowMillis),
            false,
            entry.paths()));
  }

  /**
   * Adds a round of probes. If few peers have answered, the cause is probably this node's own
   * connection, and the round says nothing about the others.
   *
   * @param silent those of the probed nodes that have not answered
   */
  PeerTable missed(Set<NodeId> probed, Set<NodeId> silent) {
    boolean isIsolated = (probed.size() - silent.size()) * MIN_ANSWERING_DIVISOR < probed.size();
    return new PeerTable(
        endpoints,
        isIsolated ? addresses : addresses.missed(silent),
        withoutOtherRings(silent),
        writesFormat6);
  }

  /** The status must not name a node of another ring that has stopped. */
  private SortedMap<NodeId, ProbeAnswer> withoutOtherRings(Set<NodeId> silent) {
    if (silent.isEmpty()) return lastAnswers;
    SortedMap<NodeId, ProbeAnswer> known = new TreeMap<>(lastAnswers);
    known.entrySet().removeIf(it -> silent.contains(it.getKey()) && isOfAnotherRing(it.getValue()));
    return Collections.unmodifiableSortedMap(known);
  }

  /**
   * Follows the reports of the Pekko cluster.
   *
   * @param reports returns the current report on a peer
   */
  PeerTable after(Function<PeerAddresses.Entry, ClusterReport> reports, long nowMillis) {
    PeerAddresses next = addresses.after(reports, nowMillis);
    return next == addresses ? this : new PeerTable(endpoints, next, lastAnswers, writesFormat6);
  }

  /**
   * The nodes to probe next and their HTTP addresses: all in a small ring, or while this node is in
   * no cluster. Otherwise a few per round in turn, and as many whose reachability is uncertain.
   *
   * @param turn the number of previous rounds
   */
  Map<NodeId, String> nodesToProbe(
      int turn,
      boolean isInCluster,
      Function<PeerAddresses.Entry, ClusterReport> reports,
      long nowMillis) {
    SortedMap<NodeId, String> all = new TreeMap<>(endpoints.guests());
    all.putAll(endpoints.participants());
    if (all.size() <= MAX_CONCURRENT_PROBES || !isInCluster) return all;
    long repeatMillis = Math.max(MIN_REPEAT_MILLIS, REPEAT_MILLIS_PER_MEMBER * all.size());
    List<NodeId> uncertain =
        all.keySet().stream()
            .filter(id -> {
              PeerAddresses.Entry known = addresses.byId().get(id);
              return known == null
                  || known.isUncertain(reports.apply(known), nowMillis, repeatMillis);
            })
            .toList();
    Set<NodeId> chosen = inTurn(List.copyOf(all.keySet()), turn);
    chosen.addAll(inTurn(uncertain, turn));
    return chosen.stream().collect(Collectors.toMap(id -> id, all::get));
  }

  /**
   * Omits the peers that are known to be well: they answer heartbeats, and their current start has
   * answered a probe from this node's cluster. A large ring omits none, because it probes in turn,
   * and needs their answers to judge the silence of others.
   */
  Map<NodeId, String> withoutWell(
      Map<NodeId, String> nodes,
      String clusterId,
      Function<PeerAddresses.Entry, ClusterReport> reports) {
    if (endpoints.guests().size() + endpoints.participants().size() > MAX_CONCURRENT_PROBES)
      return nodes;
    Map<NodeId, String> others = new TreeMap<>(nodes);
    addresses
        .byId()
        .forEach((id, entry) -> {
          if (entry.hasAnswered()
              && lastAnswers.containsKey(id)
              && lastAnswers.get(id).clusterId().equals(clusterId)
              && reports.apply(entry) == ClusterReport.ANSWERS) others.remove(id);
        });
    return others;
  }

  /** The HTTP address of a node that has probed this one; empty if this node knows that it runs. */
  Optional<String> endpointToProbeBack(
      NodeId asker,
      String clusterId,
      Function<PeerAddresses.Entry, ClusterReport> reports,
      long nowMillis) {
    if (addresses.answeredSince(asker, nowMillis - RECENT_ANSWER_MILLIS)) return Optional.empty();
    return endpoints
        .of(asker)
        .filter(http -> !withoutWell(Map.of(asker, http), clusterId, reports).isEmpty());
  }

  private static Set<NodeId> inTurn(List<NodeId> nodes, int turn) {
    Set<NodeId> some = new HashSet<>();
    for (int i = 0; i < Math.min(nodes.size(), MAX_CONCURRENT_PROBES); i++)
      some.add(nodes.get(Math.floorMod(turn * MAX_CONCURRENT_PROBES + i, nodes.size())));
    return some;
  }
}
