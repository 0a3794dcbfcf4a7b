package io.gramme.replica.hints;

import io.gramme.cluster.liveness.Peers;
import io.gramme.core.model.NodeId;
import io.gramme.replica.hints.RangeRepairPlan.Range;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the effects of {@link RangeRepairs} for the actor {@link HintBuffers}. The results of
 * writes and the responses of targets arrive in other threads.
 */
final class RangeRepairEffects implements RangeRepairs.Ports {

  private static final Logger LOG = LoggerFactory.getLogger(RangeRepairEffects.class);

  /** Receives the result of a write, in the thread of the storage writer. */
  @FunctionalInterface
  interface Written {
    void ended(Range range, long number, boolean isWritten);
  }

  private final HintHost<?> host;
  private final HintBuffers.Dependencies dependencies;
  private final Written written;
  private final ObjLongConsumer<Range> repaired;
  private final Map<Long, ActorRef<HintProtocol.RangeRepaired>> requests = new HashMap<>();
  private Peers peers = Peers.NONE;

  /**
   * @param written receives the results of writes, in another thread
   * @param repaired receives the range and the number of each completed request, in another thread
   */
  RangeRepairEffects(
      HintHost<?> host,
      HintBuffers.Dependencies dependencies,
      Written written,
      ObjLongConsumer<Range> repaired) {
    this.host = host;
    this.dependencies = dependencies;
    this.written = written;
    this.repaired = repaired;
  }

  /** The repairs that are on disk. */
  RangeRepairPlan stored() {
    try {
      return RangeRepairPlan.of(dependencies.store().pendingRepairs());
    } catch (StoreDamagedException | StorageFailedException | StorageClosedException e) {
      LOG.error(
          "Cannot read the pending range repairs. The targets stay unrepaired until their next"
              + " full comparison",
          e);
      return RangeRepairPlan.NONE;
    }
  }

  void onPeersChanged(Peers current) {
    peers = current;
  }

  @Override
  public void write(Range range, long number) {
    dependencies
        .store()
        .requireRepair(range.target(), range.partition(), new WriteResult(range, number));
  }

  private final class WriteResult implements WriteListener {

    private final Range range;
    private final long number;

    WriteResult(Range range, long number) {
      this.range = range;
      this.number = number;
    }

    @Override
    public void stored() {
      written.ended(range, number, true);
    }

    @Override
    public void failed(WriteFailure reason) {
      written.ended(range, number, false);
    }
  }

  @Override
  public void send(NodeId target, HintProtocol.RepairRange request) {
    host.send(target, peers, request);
  }

  @Override
  public ActorRef<HintProtocol.RangeRepaired> replyTo(Range range, long number) {
    return requests.computeIfAbsent(
        number, any -> host.startReceiver(answer -> onAnswer(range, number, answer)));
  }

  private void onAnswer(Range range, long number, HintProtocol.RangeRepaired answer) {
    if (answer.from().equals(range.target()) && answer.partition() == range.partition())
      repaired.accept(range, number);
  }

  @Override
  public void stopWaiting(long number) {
    ActorRef<HintProtocol.RangeRepaired> request = requests.remove(number);
    if (request != null) host.stop(request);
  }

  @Override
  public void completeRepair(Range range) {
    dependencies
        .store()
        .completeRepair(range.target(), range.partition(), new CompletionResult(range));
  }

  /** If the deletion fails, the repair runs again after the next start. */
  private final class CompletionResult implements WriteListener {

    private final Range range;

    CompletionResult(Range range) {
      this.range = range;
    }

    @Override
    public void stored() {}

    @Override
    public void failed(WriteFailure reason) {
      LOG.warn(
          "Cannot delete the completed repair of partition {} for {}, which runs again after the next start: {}",
          range.partition(),
          range.target(),
          reason);
    }
  }
}
