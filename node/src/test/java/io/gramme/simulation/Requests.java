package io.gramme.simulation;

import io.gramme.request.coordination.CoordinationSettings;
import io.gramme.request.coordination.Coordinators;
import io.gramme.request.coordination.RequestActors;
import io.gramme.request.coordination.RequestEvent;
import io.gramme.request.coordination.RequestHost;
import io.gramme.request.coordination.RequestRunner;
import io.gramme.request.coordination.RunningRequests;
import io.gramme.request.coordination.WriteIdentities;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The real {@link RunningRequests} of a process, with simulated mailboxes and timers. */
final class Requests implements RequestActors<Requests.Actor> {

  /** The shortest time after which a coordinator asks the next node. */
  static final long REPLICA_TIMEOUT_MILLIS = 300;

  private static final Duration READ_REPAIR_TIMEOUT = Duration.ofMillis(500);
  private static final Duration HINT_GRACE = Duration.ofSeconds(4);
  private static final int REQUESTS_LIMIT = 1_000;
  private static final long BYTES_LIMIT = 1L << 40;

  private final NodeProcess process;
  private final Messages messages;
  private final RunningRequests<Actor> running;

  Requests(NodeProcess process) {
    this.process = process;
    this.messages = new Messages(process);
    boolean areAllValuesLarge = process.random().chance(500);
    this.running =
        new RunningRequests<>(
            new CoordinationSettings(
                process.id(),
                process.rules(),
                BYTES_LIMIT,
                areAllValuesLarge ? 0 : BYTES_LIMIT,
                Duration.ofMillis(REPLICA_TIMEOUT_MILLIS),
                READ_REPAIR_TIMEOUT,
                Duration.ofMillis(PeerView.SUSPICION_MILLIS),
                HINT_GRACE,
                tombstoneGrace(),
                () -> false),
            new Coordinators.ChangeLimits(REQUESTS_LIMIT, BYTES_LIMIT),
            new RunningRequests.Clocks(
                process.machine()::wallMillis,
                this::nanos,
                new WriteIdentities(
                    process.clock(),
                    process.machine()::wallMillis,
                    2L * Nemesis.MAX_SKEW_MILLIS,
                    process.random()::bits)),
            this,
            messages,
            Cluster.STATS);
  }

  private Duration tombstoneGrace() {
    return process.has(PlantedFault.TOKEN_NEVER_AGES)
        ? Duration.ofDays(1)
        : Reaper.SETTINGS.grace();
  }

  RunningRequests<Actor> running() {
    return running;
  }

  void onPeersChanged() {
    running.onPeersChanged(process.peerView().reach(), messages);
  }

  @Override
  public Actor start() {
    return new Actor();
  }

  @Override
  public void tell(Actor actor, RequestEvent event) {
    process.after(0, () -> process.step(() -> actor.runner.on(event)));
  }

  @Override
  public void stop(Actor actor) {}

  private long nanos() {
    return TimeUnit.MILLISECONDS.toNanos(process.cluster().timeline().nowMillis());
  }

  /** The mailbox and the timers of a request. */
  final class Actor implements RequestHost {

    private final RequestRunner runner = new RequestRunner(this);

    /** The latest start of each timer. */
    private final Map<Object, Object> timers = new HashMap<>();

    @Override
    public void enqueue(RequestEvent.Input event) {
      tell(this, event);
    }

    @Override
    public void startTimer(Object key, RequestEvent.Input event, Duration delay) {
      Object start = new Object();
      timers.put(key, start);
      process.after(
          delay.toMillis(),
          () -> {
            if (timers.remove(key, start)) runner.on(event);
          });
    }

    @Override
    public long nanoTime() {
      return nanos();
    }

    @Override
    public void end(long request) {
      timers.clear();
      process.after(0, () -> running.onEnded(request));
    }
  }
}
