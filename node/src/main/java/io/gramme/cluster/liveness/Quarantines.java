package io.gramme.cluster.liveness;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The actor systems to which Pekko sends nothing any more. It quarantines one when it has ended,
 * but also after its connection has failed several times in a row. Only a restart of one of the two
 * systems ends a quarantine. Not thread-safe.
 */
final class Quarantines {

  /** Pekko's unique ids of the quarantined systems, by their addresses. */
  private final Map<String, Long> uids = new HashMap<>();

  /** An answer to a probe from before a quarantine does not show that its system still runs. */
  private Map<String, Long> beforeProbes = Map.of();

  /** Tells whether an actor system is that of a start, and a present member of the cluster. */
  interface Members {
    boolean contains(NodeStart start, long uid);
  }

  void add(String address, long uid) {
    uids.put(address, uid);
  }

  /**
   * A round of probes begins.
   *
   * @param addresses the current addresses of all peers
   */
  void onProbesSent(Set<String> addresses) {
    uids.keySet().retainAll(addresses);
    beforeProbes = Map.copyOf(uids);
  }

  /** A peer that has answered this round although it is quarantined. */
  Optional<ProbeAnswer> running(Collection<ProbeAnswer> answers, Members members) {
    return answers.stream()
        .filter(answer -> beforeProbes.containsKey(answer.address()))
        .filter(answer ->
            members.contains(
                new NodeStart(answer.id(), answer.startCount()),
                beforeProbes.get(answer.address())))
        .findAny();
  }
}
