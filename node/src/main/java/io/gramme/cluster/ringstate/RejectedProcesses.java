package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeDescriptor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The processes that this node has rejected because another one had their id. Such a process stays
 * rejected: otherwise it would take the place as soon as the other one restarts. Not thread-safe.
 */
final class RejectedProcesses {

  /** The highest number of processes. A further one displaces the oldest. */
  static final int LIMIT = 64;

  /** After this number of probes in a row without its answer, a process counts as stopped. */
  private static final int MAX_MISSED_PROBES = 2;

  private record Rejection(String reason, int missedProbes) {

    boolean isRunning() {
      return missedProbes < MAX_MISSED_PROBES;
    }
  }

  private final Map<NodeDescriptor, Rejection> rejections = new LinkedHashMap<>();

  /** The reason why this process was rejected; empty if it was not. */
  Optional<String> reason(NodeDescriptor process) {
    return Optional.ofNullable(rejections.get(process)).map(Rejection::reason);
  }

  /** Adds a process that runs now. */
  void add(NodeDescriptor process, String reason) {
    rejections.put(process, new Rejection(reason, 0));
    if (rejections.size() > LIMIT) rejections.remove(rejections.keySet().iterator().next());
  }

  /** Adds the result of a probe. */
  void onProbed(NodeDescriptor process, boolean hasAnswered) {
    rejections.computeIfPresent(
        process, (same, old) -> new Rejection(old.reason, hasAnswered ? 0 : old.missedProbes + 1));
  }

  /** The processes that still run, oldest first. */
  List<NodeDescriptor> running() {
    return rejections.keySet().stream().filter(each -> rejections.get(each).isRunning()).toList();
  }
}
