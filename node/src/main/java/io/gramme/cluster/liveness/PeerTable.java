package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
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
 * node with another wire format, it stores the answer but no address.
 *
 * @param endpoints the nodes to probe and their HTTP addresses
 * @param addresses the addresses of their actors
 * @param lastAnswers the last answer of each
 * @param formats the formats of this node
 */
record PeerTable(
    PeerEndpoints endpoints,
    PeerAddresses addresses,
    SortedMap<NodeId, ProbeAnswer> lastAnswers,
    FormatVersions formats) {

  static final PeerTable NONE =
      new PeerTable(
          PeerEndpoints.NONE,
          PeerAddresses.NONE,
          Collections.emptySortedMap(),
          FormatVersions.OURS);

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
        changed, addresses.only(isProbed), Collections.unmodifiableSortedMap(known), formats);
  }

  /** Changes the formats of this node, and removes the addresses of peers that it now rejects. */
  PeerTable withFormats(FormatVersions changed) {
    PeerTable next = new PeerTable(endpoints, addresses, lastAnswers, changed);
    return new PeerTable(
        endpoints, addresses.only(id -> !next.isRejected(id)), lastAnswers, changed);
  }

  /** Adds the answer of a node to a probe. */
  PeerTable answered(ProbeAnswer answer, long nowMillis) {
    NodeId peer = answer.id();
    if (endpoints.of(peer).isEmpty()) return this;
    PeerAddresses updatedAddresses =
        refusal(answer).isPresent()
            ? addresses.only(id -> !id.equals(peer))
            : addresses.answered(answer, nowMillis);
    return new PeerTable(endpoints, updatedAddresses, withLast(answer), formats);
  }

  /** Most answers do not change, and a large ring has many. */
  private SortedMap<NodeId, ProbeAnswer> withLast(ProbeAnswer answer) {
    if (answer.equals(lastAnswers.get(answer.id()))) return lastAnswers;
    SortedMap<NodeId, ProbeAnswer> known = new TreeMap<>(lastAnswers);
    known.put(answer.id(), answer);
    return Collections.unmodifiableSortedMap(known);
  }

  /** Adds a start of a node that the Pekko cluster reports. */
  PeerTable reported(NodeStart reported, String address, boolean hasIdentitiesRole) {
    if (endpoints.of(reported.id()).isEmpty() || isRejected(reported.id())) return this;
    return new PeerTable(
        endpoints, addresses.reported(reported, address, hasIdentitiesRole), lastAnswers, formats);
  }

  private boolean isRejected(NodeId id) {
    return lastAnswers.containsKey(id) && refusal(lastAnswers.get(id)).isPresent();
  }

  private Optional<String> refusal(ProbeAnswer answer) {
    return answer.refusal(endpoints.root(), formats);
  }

  /** The answers of participants of the ring with a supported wire format. */
  List<ProbeAnswer> ofParticipants(List<ProbeAnswer> answers) {
    return answers.stream()
        .filter(answer -> endpoints.participants().containsKey(answer.id()))
        .filter(answer -> refusal(answer).isEmpty())
        .toList();
  }

  /** The reasons why {@code later} rejects nodes, if their answers or its formats have changed. */
  List<String> newRefusals(PeerTable later) {
    boolean hasNewFormats = !formats.equals(later.formats);
    return later.lastAnswers.values().stream()
        .filter(answer -> hasNewFormats || !answer.equals(lastAnswers.get(answer.id())))
        .map(later::refusal)
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * The number of ring members for {@link Bootstrap}; 0 while this node must stay out of clusters.
   */
  int ringSize() {
    return endpoints.mayJoin() ? endpoints.members() : 0;
  }

  /** The peers that are reachable from this node, and their addresses. */
  Peers peers(Function<PeerAddresses.Entry, ClusterReport> reports, long nowMillis) {
    return addresses.peers(
        (id, entry) ->
            new Peers.Peer(
                id,
                entry.address(),
                entry.isReachable(reports.apply(entry), nowMillis),
                false,
                entry.hasAnswered(),
                entry.features()));
  }

  /**
   * Adds a round of probes. If few peers have answered, the cause is probably this node's own
   * connection, and the round says nothing about the others.
   *
   * @param silent those of the probed nodes that have not answered
   */
  PeerTable missed(Set<NodeId> probed, Set<NodeId> silent) {
    boolean isIsolated = (probed.size() - silent.size()) * MIN_ANSWERING_DIVISOR < probed.size();
    return isIsolated
        ? this
        : new PeerTable(endpoints, addresses.missed(silent), lastAnswers, formats);
  }

  /**
   * Follows the reports of the Pekko cluster.
   *
   * @param reports returns the current report on a peer
   */
  PeerTable after(Function<PeerAddresses.Entry, ClusterReport> reports, long nowMillis) {
    PeerAddresses next = addresses.after(reports, nowMillis);
    return next == addresses ? this : new PeerTable(endpoints, next, lastAnswers, formats);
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
            .filter(
                id -> {
                  PeerAddresses.Entry known = addresses.byId().get(id);
                  return known == null
                      || known.isUncertain(reports.apply(known), nowMillis, repeatMillis);
                })
            .toList();
    Set<NodeId> chosen = inTurn(List.copyOf(all.keySet()), turn);
    chosen.addAll(inTurn(uncertain, turn));
    return chosen.stream().collect(Collectors.toMap(id -> id, all::get));
  }

  /** The HTTP address of a node that has probed this one; empty if this node knows that it runs. */
  Optional<String> endpointToProbeBack(NodeId asker, long nowMillis) {
    return addresses.answeredSince(asker, nowMillis - RECENT_ANSWER_MILLIS)
        ? Optional.empty()
        : endpoints.of(asker);
  }

  private static Set<NodeId> inTurn(List<NodeId> nodes, int turn) {
    Set<NodeId> some = new HashSet<>();
    for (int i = 0; i < Math.min(nodes.size(), MAX_CONCURRENT_PROBES); i++)
      some.add(nodes.get(Math.floorMod(turn * MAX_CONCURRENT_PROBES + i, nodes.size())));
    return some;
  }
}
