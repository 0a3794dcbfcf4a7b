package io.gramme.repair.transfer;

import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.TransferMark;
import io.gramme.replica.vnode.TransferProtocol;
import java.time.Duration;
import java.util.Set;
import java.util.function.Function;

/**
 * The messages and the timer of a real {@link TransferRound}. Its fetch misses all records, which
 * the round must tolerate.
 */
public final class HostedTransfer implements TransferEffect.Shell {

  private static final TransferSettings SETTINGS =
      new TransferSettings(
          1, Duration.ofMillis(300), 1 << 20, Duration.ofSeconds(2), Duration.ofMillis(500));

  private final SimulatedHost host;
  private final int partition;
  private Ring ring;
  private TransferRound round;
  private long timerNumber;

  /** Begins the transfer to a node that gains the partition in this ring. */
  public HostedTransfer(SimulatedHost host, Ring ring, int partition, Set<NodeId> reachable) {
    this.partition = partition;
    this.host = host;
    this.ring = ring;
    var plan = TransferRound.Plan.of(host.id(), ring, partition, SETTINGS);
    apply(TransferRound.begin(plan, Checkpoint.START, view(), reachable));
    if (host.hasConsistentType()) tell(TransferRound::onConsistentType);
  }

  /** Another ring version stops the transfer. */
  public void onRing(Ring now) {
    if (!now.id().equals(ring.id())) round = new TransferRound.Finished();
    ring = now;
    tell(it -> it.onRingView(view()));
  }

  public void onReachable(Set<NodeId> reachable) {
    tell(it -> it.onReachable(reachable));
  }

  public boolean isFinished() {
    return round instanceof TransferRound.Finished;
  }

  private TransferRound.RingView view() {
    return TransferRound.RingView.of(host.id(), ring, partition);
  }

  private void tell(Function<TransferRound, Step<TransferRound, TransferEffect>> input) {
    if (!isFinished()) apply(input.apply(round));
  }

  private void apply(Step<TransferRound, TransferEffect> step) {
    round = step.next();
    for (TransferEffect effect : step.effects()) effect.performOn(this);
  }

  @Override
  public void requestFetch() {
    host.startTimer(Duration.ZERO, () -> tell(TransferRound::onFetchGranted));
  }

  @Override
  public void releaseFetch() {}

  @Override
  public void fetch(long number, NodeId source, Blob after) {
    var nothing = new Checkpoint.Stored(Blob.EMPTY, true, 0, 0, 0);
    host.startTimer(Duration.ZERO, () -> tell(it -> it.onStored(number, nothing)));
  }

  @Override
  public void stopFetching() {}

  @Override
  public void save(Checkpoint checkpoint) {}

  @Override
  public void deleteCheckpoint() {}

  @Override
  public void compare(long number) {
    host.compare(ring.id(), partition, this, number, () -> tell(it -> it.onCompared(number)));
  }

  @Override
  public void enrol() {
    host.enrol(ring.id(), partition, () -> tell(TransferRound::onEnrolled));
  }

  @Override
  public void publish(TransferMark mark) {
    host.publish(ring.id(), partition, mark);
  }

  @Override
  public void fence(NodeId holder) {
    host.send(
        holder,
        new TransferProtocol.Fence(
            0,
            partition,
            ring.stamp(partition),
            host.deadline(SETTINGS.timeout()),
            host.replyTo(reply -> tell(it -> it.onFenceReply(reply)))));
  }

  @Override
  public void await(Duration time) {
    long current = ++timerNumber;
    host.startTimer(
        time,
        () -> {
          if (current == timerNumber) tell(TransferRound::onTimer);
        });
  }
}
