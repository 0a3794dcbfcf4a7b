package io.gramme.replica.hints;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link HintBuffer} of each target. It starts them, limits their number, and tracks which have
 * counted the hints of earlier starts. Not thread-safe.
 */
final class BuffersByTarget {

  /** One commit adds at most this number of members. */
  static final int MAX_UNKNOWN_TARGETS = 256;

  private static final Logger LOG = LoggerFactory.getLogger(BuffersByTarget.class);

  private final HintBuffers.Dependencies dependencies;
  private final HintHost<HintBuffers.Command> host;
  private final HintBudget budget;
  private final HintBoard board;
  private final Map<NodeId, ActorRef<HintBuffer.Command>> buffers = new HashMap<>();
  private final Set<NodeId> uncounted = new HashSet<>();
  private boolean isComplete = true;

  /** Starts the buffer of each target that has hints on disk. */
  BuffersByTarget(
      HintBuffers.Dependencies dependencies,
      HintHost<HintBuffers.Command> host,
      HintBudget budget,
      HintBoard board) {
    this.dependencies = dependencies;
    this.host = host;
    this.budget = budget;
    this.board = board;
    try {
      uncounted.addAll(dependencies.store().targets());
      uncounted.forEach(this::of);
    } catch (StoreDamagedException | StorageFailedException | StorageClosedException e) {
      LOG.error(
          "Cannot read the targets of the hints. Tombstones are not reaped until a restart"
              + " succeeds",
          e);
      isComplete = false;
    }
    board.setCounting(isCounted(), isCounting());
  }

  /** The buffer of a target. The first call starts it. */
  ActorRef<HintBuffer.Command> of(NodeId target) {
    ActorRef<HintBuffer.Command> known = buffers.get(target);
    if (known != null) return known;
    var given =
        new HintBuffer.Dependencies(
            dependencies, target, budget, board.add(target), board, host.self());
    if (!uncounted.contains(target)) given.usage().onNothingToCount();
    ActorRef<HintBuffer.Command> buffer = host.startBuffer(its -> HintBuffer.create(given, its));
    buffers.put(target, buffer);
    return buffer;
  }

  /**
   * This ring may lack the target: the coordinator has a later one, or the target was removed by
   * force and keeps its slot until the partition settles. Each target has an actor, so their number
   * has a limit.
   */
  boolean hasRoomFor(NodeId target, Ring known) {
    return buffers.containsKey(target)
        || known.participants().contains(target)
        || buffers.size() < known.participants().size() + MAX_UNKNOWN_TARGETS;
  }

  /** A view of the targets that have a buffer. */
  Set<NodeId> targets() {
    return Collections.unmodifiableSet(buffers.keySet());
  }

  void tellAll(HintBuffer.Command command) {
    buffers.values().forEach(each -> each.tell(command));
  }

  void onCounted(HintBuffers.TargetCounted message) {
    uncounted.remove(message.target());
    isComplete &= message.isComplete();
    board.setCounting(isCounted(), isCounting());
  }

  /** Whether a buffer still counts the hints of earlier starts. */
  boolean isCounting() {
    return !uncounted.isEmpty();
  }

  /** Whether the count has ended, and could read all hints. */
  boolean isCounted() {
    return isComplete && !isCounting();
  }
}
