package io.gramme.repair.transfer;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Decides which transfers of a node run, and which of them may fetch. Each transfer has a number,
 * so that the late messages of a stopped one have no effect. Not thread-safe.
 *
 * @param <T> a running transfer
 */
public final class RunningTransfers<T> {

  /** Starts transfers, and carries their inputs. */
  public interface Ports<T> {
    T start(long number, int partition, Ring ring);

    /** Passes an input to a transfer after this call, unless it has finished. */
    void tell(T transfer, Consumer<TransferRunner> input);

    void stop(T transfer);

    void deleteCheckpointsExcept(RingId current);
  }

  private record Running<T>(long number, T transfer) {}

  private final NodeId self;
  private final IntSupplier maxReplicas;
  private final Ports<T> ports;
  private final Map<Integer, Running<T>> running = new TreeMap<>();
  private final FetchQueue queue;
  private Optional<Ring> ring = Optional.empty();
  private boolean isPaused;
  private long lastNumber;

  /** The running transfers fence at least this number of replicas. */
  private int fencedReplicas;

  /**
   * @param limit the number of partitions that the node fetches at the same time
   * @param maxReplicas returns the highest {@code n_val} of any bucket
   */
  public RunningTransfers(NodeId self, int limit, IntSupplier maxReplicas, Ports<T> ports) {
    this.self = self;
    this.queue = new FetchQueue(limit);
    this.maxReplicas = maxReplicas;
    this.ports = ports;
  }

  /** A new ring version stops all transfers. The fetched records stay on disk. */
  public void onRing(Ring now) {
    if (ring.filter(before -> before.id().equals(now.id())).isEmpty()) {
      stopAll();
      ports.deleteCheckpointsExcept(now.id());
    }
    ring = Optional.of(now);
    all().forEach(each -> ports.tell(each, runner -> runner.onRing(now)));
    startMissing();
  }

  void setPaused(boolean paused) {
    isPaused = paused;
    if (paused) stopAll();
    else startMissing();
  }

  boolean isPaused() {
    return isPaused;
  }

  void changeLimit(int limit) {
    queue.changeLimit(limit);
    grantFetches();
  }

  /**
   * Starts the missing transfers, including those that have failed. A higher {@code n_val} starts
   * all again, because a new node can receive the ring before the bucket properties.
   */
  public void startMissing() {
    if (isPaused || ring.isEmpty()) return;
    Ring now = ring.get();
    int replicas = Math.max(now.version().replicas(), maxReplicas.getAsInt());
    if (replicas > fencedReplicas) stopAll();
    fencedReplicas = replicas;
    for (int partition = 0; partition < now.partitions(); partition++) {
      if (running.containsKey(partition) || now.range(partition, self).isEmpty()) continue;
      T transfer = ports.start(++lastNumber, partition, now);
      running.put(partition, new Running<>(lastNumber, transfer));
    }
  }

  public void onFetchRequested(long number, int partition) {
    if (!isRunning(number, partition)) return;
    queue.add(partition);
    grantFetches();
  }

  public void onFetchReleased(long number, int partition) {
    if (!isRunning(number, partition)) return;
    queue.release(partition);
    grantFetches();
  }

  /** A transfer has finished or failed. */
  public void onStopped(long number, int partition) {
    if (!isRunning(number, partition)) return;
    onFetchReleased(number, partition);
    running.remove(partition);
  }

  /** The running transfers, in the order of their partitions. */
  public List<T> all() {
    return running.values().stream().map(Running::transfer).toList();
  }

  private boolean isRunning(long number, int partition) {
    Running<T> known = running.get(partition);
    return known != null && known.number() == number;
  }

  private void grantFetches() {
    for (int partition : queue.next())
      ports.tell(running.get(partition).transfer(), TransferRunner::onFetchGranted);
  }

  private void stopAll() {
    all().forEach(ports::stop);
    running.keySet().forEach(queue::release);
    running.clear();
  }
}
