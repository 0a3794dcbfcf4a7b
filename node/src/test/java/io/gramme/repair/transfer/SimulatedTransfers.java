package io.gramme.repair.transfer;

import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.Stage;
import io.gramme.core.ring.TransferProgress;
import io.gramme.repair.transfer.TransferRound.Finished;
import io.gramme.repair.transfer.TransferRound.Plan;
import io.gramme.repair.transfer.TransferRound.RingView;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The transfers of a simulated node, by the decisions of {@link TransferRound}. */
public final class SimulatedTransfers {

  /** The requests of a transfer. */
  public enum Request {
    FETCH,
    COMPARE,
    FENCE
  }

  /** The node and its network. */
  public interface Environment {

    /** Asks a replica. The response is whether it has performed the request, or it is lost. */
    void ask(Request request, int partition, NodeId replica, Consumer<Boolean> response);

    void publish(RingId of, int partition, TransferProgress reached);

    void after(Duration time, Runnable event);

    Set<NodeId> reachable();
  }

  private final NodeId self;
  private final Environment environment;
  private final TransferSettings settings;
  private final FetchQueue queue;
  private final Map<Integer, Transfer> running = new TreeMap<>();
  private Optional<Ring> ring = Optional.empty();

  public SimulatedTransfers(NodeId self, Environment environment, TransferSettings settings) {
    this.self = self;
    this.environment = environment;
    this.settings = settings;
    this.queue = new FetchQueue(settings.concurrentLimit());
  }

  /**
   * The ring or its transfer progress has changed.
   *
   * @param gained the partitions that this node gains by the version
   */
  public void changeRing(Ring now, List<Integer> gained) {
    boolean isSame = ring.filter(before -> before.id().equals(now.id())).isPresent();
    ring = Optional.of(now);
    if (!isSame) {
      running.clear();
      for (int partition : gained) {
        Transfer transfer = new Transfer(partition);
        running.put(partition, transfer);
        transfer.begin();
      }
    }
    for (Transfer each : List.copyOf(running.values()))
      each.apply(each.round.onRingView(each.view()));
    running.values().removeIf(each -> each.round instanceof Finished);
  }

  /** The reachable peers have changed. */
  public void changePeers(Set<NodeId> reachable) {
    for (Transfer each : List.copyOf(running.values()))
      each.apply(each.round.onReachable(reachable));
  }

  private void grantFetches() {
    for (int partition : queue.next()) {
      Transfer next = running.get(partition);
      if (next != null)
        environment.after(Duration.ZERO, () -> next.apply(next.round.onFetchGranted()));
    }
  }

  private final class Transfer implements TransferEffect.Shell {
    final int partition;
    TransferRound round = new Finished();
    private long timer;

    Transfer(int partition) {
      this.partition = partition;
    }

    void begin() {
      Plan plan = new Plan(self, holders(), List.of(), settings);
      apply(TransferRound.begin(plan, Checkpoint.START, view(), environment.reachable()));
    }

    private List<NodeId> holders() {
      Ring now = ring.orElseThrow();
      List<NodeId> origin = now.originList(partition);
      return origin.subList(0, Math.min(now.version().replicas(), origin.size())).stream()
          .filter(now.participants()::contains)
          .toList();
    }

    RingView view() {
      Ring now = ring.orElseThrow();
      Optional<TransferProgress> reached = Optional.empty();
      for (TransferProgress each : TransferProgress.values())
        if (now.progress().has(partition, self, each)) reached = Optional.of(each);
      return new RingView(now.stage(partition), reached);
    }

    void apply(io.gramme.core.machine.Step<TransferRound, TransferEffect> step) {
      round = step.next();
      for (TransferEffect effect : step.effects()) effect.performOn(this);
    }

    @Override
    public void requestFetch() {
      queue.add(partition);
      grantFetches();
    }

    @Override
    public void releaseFetch() {
      queue.release(partition);
      grantFetches();
    }

    @Override
    public void fetch(long number, NodeId source, Blob after) {
      environment.ask(
          Request.FETCH,
          partition,
          source,
          isDone ->
              apply(round.onStored(number, new Checkpoint.Stored(Blob.EMPTY, true, 0, 0, 0))));
    }

    @Override
    public void stopFetching() {}

    @Override
    public void save(Checkpoint checkpoint) {}

    @Override
    public void deleteCheckpoint() {}

    @Override
    public void compare(long number) {
      compareThen(() -> apply(round.onCompared(number)));
    }

    private void compareThen(Runnable done) {
      Set<NodeId> awaited = new HashSet<>(holders());
      awaited.remove(self);
      for (NodeId replica : List.copyOf(awaited)) {
        environment.ask(
            Request.COMPARE,
            partition,
            replica,
            isDone -> {
              if (awaited.remove(replica) && awaited.isEmpty()) done.run();
            });
      }
    }

    /** Of an enrolment, only its comparison matters here. */
    @Override
    public void enrol() {
      compareThen(() -> apply(round.onEnrolled()));
    }

    @Override
    public void publish(TransferProgress reached) {
      RingId of = ring.orElseThrow().id();
      environment.after(Duration.ZERO, () -> environment.publish(of, partition, reached));
    }

    @Override
    public void fence(NodeId holder) {
      environment.ask(
          Request.FENCE,
          partition,
          holder,
          isDone ->
              apply(isDone ? round.onFenced(holder) : round.onNotFenced(holder, "RING_BEHIND")));
    }

    @Override
    public void await(Duration time) {
      long now = ++timer;
      environment.after(
          time,
          () -> {
            if (now == timer) apply(round.onTimer());
          });
    }
  }

  /** Whether a replica accepts the fence: its ring has left the pending stage. */
  public static boolean acceptsFence(Ring ring, int partition) {
    return ring.stage(partition) != Stage.PENDING;
  }
}
