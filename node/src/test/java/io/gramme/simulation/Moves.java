package io.gramme.simulation;

import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.model.Blob;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.TransferProgress;
import io.gramme.repair.enrolment.Enrolments;
import io.gramme.repair.transfer.Checkpoint;
import io.gramme.repair.transfer.CleanupRunner;
import io.gramme.repair.transfer.RunningTransfers;
import io.gramme.repair.transfer.TransferRunner;
import java.time.Duration;
import java.util.function.Consumer;

/** The real {@link RunningTransfers} and the real {@link CleanupRunner} of a process. */
final class Moves implements RunningTransfers.Ports<Moves.Transfer> {

  /** A transfer that begins here fetches nothing, so its comparisons must move all records. */
  private static final Checkpoint AT_END = new Checkpoint(Blob.EMPTY, true, 0, 0);

  private final NodeProcess process;
  private final Consumer<Enrolments.EnrolGained> enroller;
  private final TransferSettings settings;
  private final CleanupRunner cleanup;
  private final RunningTransfers<Transfer> transfers;

  Moves(NodeProcess process, Consumer<Enrolments.EnrolGained> enroller) {
    this.process = process;
    this.enroller = enroller;
    this.settings =
        new TransferSettings(
            2,
            Duration.ofMillis(300),
            process.world.scenario.pageBytes,
            Duration.ofSeconds(2),
            Duration.ofMillis(500),
            Duration.ofMinutes(10));
    this.cleanup = new CleanupRunner(new ProcessHost(process), settings, view -> {});
    this.transfers =
        new RunningTransfers<>(process.id(), settings.concurrentLimit(), this::maxReplicas, this);
  }

  private int maxReplicas() {
    return process.world.has(PlantedFault.NO_FENCE_OF_FURTHER_REPLICAS)
        ? process.world.scenario.replicas
        : process.machine.catalog().maxReplicas();
  }

  void onRing(Ring ring) {
    cleanup.onRing(ring);
    transfers.onRing(ring);
  }

  void onPeers() {
    cleanup.onPeers(process.peers.peers());
    transfers.all().forEach(it -> tell(it, runner -> runner.onPeers(process.peers.others())));
  }

  void onTick() {
    cleanup.onTick();
    transfers.startMissing();
  }

  @Override
  public Transfer start(long number, int partition, Ring ring) {
    return new Transfer(number, partition, ring);
  }

  @Override
  public void tell(Transfer transfer, Consumer<TransferRunner> input) {
    transfer.host.enqueue(() -> {
      if (!transfer.runner.isFinished()) input.accept(transfer.runner);
      if (!transfer.runner.isFinished()) return;
      stop(transfer);
      transfers.onStopped(transfer.number, transfer.partition);
    });
  }

  @Override
  public void stop(Transfer transfer) {
    transfer.host.end();
  }

  @Override
  public void deleteCheckpointsExcept(RingId current) {
    process.machine.directory.checkpoints.keySet().removeIf(it -> !it.of().equals(current));
  }

  final class Transfer implements TransferRunner.Ports {
    private final long number;

    private final int partition;
    private final RingId of;
    private final Directory.Move move;
    private final ProcessHost host = new ProcessHost(process);
    private final TransferRunner runner;

    Transfer(long number, int partition, Ring ring) {
      this.number = number;
      this.partition = partition;
      this.of = ring.id();
      this.move = new Directory.Move(of, partition);
      var request =
          new TransferRunner.Request(
              partition, ring, maxReplicas(), settings, process.repair.ref, enroller);
      this.runner = new TransferRunner(host, this, request);
      Checkpoint first = process.world.scenario.fetchesRecords ? Checkpoint.START : AT_END;
      runner.begin(
          process.machine.directory.checkpoints.getOrDefault(move, first), process.peers.others());
    }

    @Override
    public void requestFetch() {
      process.enqueue(() -> transfers.onFetchRequested(number, partition));
    }

    @Override
    public void releaseFetch() {
      process.enqueue(() -> transfers.onFetchReleased(number, partition));
    }

    @Override
    public void save(Checkpoint checkpoint) {
      process.machine.directory.checkpoints.put(move, checkpoint);
      if (checkpoint.isEnd()) process.world.count(Event.FETCHED_RECORDS, checkpoint.keys());
    }

    @Override
    public void deleteCheckpoint() {
      process.machine.directory.checkpoints.remove(move);
    }

    @Override
    public void publish(TransferProgress reached) {
      process.enqueue(() ->
          process.machine.journal.learn(
              RingProgress.none(of).with(partition, process.id(), reached)));
    }
  }
}
