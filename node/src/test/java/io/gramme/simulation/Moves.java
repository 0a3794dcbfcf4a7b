package io.gramme.simulation;

import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.model.Blob;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.Stage;
import io.gramme.core.ring.TransferMark;
import io.gramme.documents.TransferStatus.Outgoing;
import io.gramme.repair.ReplyTo;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.enrolment.Enroller;
import io.gramme.repair.transfer.Checkpoint;
import io.gramme.repair.transfer.CleanupRunner;
import io.gramme.repair.transfer.TransferRunner;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** The real {@link TransferRunner}s and the real {@link CleanupRunner} of a process. */
final class Moves implements CleanupRunner.Listener {

  /** A transfer that begins here fetches nothing, so its comparisons must move all records. */
  private static final Checkpoint AT_END = new Checkpoint(Blob.EMPTY, true, 0, 0);

  private final NodeProcess process;
  private final ActorRef<Enroller.Command> enroller;
  private final TransferSettings settings;
  private final CleanupRunner cleanup;
  private final Map<Integer, Transfer> transfers = new TreeMap<>();

  Moves(NodeProcess process, ActorRef<Enroller.Command> enroller) {
    this.process = process;
    this.enroller = enroller;
    this.settings =
        new TransferSettings(
            1,
            Duration.ofMillis(300),
            process.world.scenario.pageBytes,
            Duration.ofSeconds(2),
            Duration.ofMillis(500));
    this.cleanup = new CleanupRunner(new ProcessHost(process), settings, this);
  }

  void onRing(Ring ring) {
    cleanup.onRing(ring);
    transfers.values().removeIf(transfer -> !transfer.continuesIn(ring));
    for (int partition = 0; partition < ring.partitions(); partition++) {
      if (!transfers.containsKey(partition) && ring.range(partition, process.id()).isPresent())
        transfers.put(partition, new Transfer(partition, ring));
    }
  }

  void onPeers() {
    cleanup.onPeers(process.peers.others());
    transfers.values().forEach(it -> it.tell(runner -> runner.onPeers(process.peers.others())));
  }

  void onTick() {
    cleanup.onTick();
  }

  @Override
  public void seen(Outgoing view) {}

  @Override
  public void deleted(int partition, long count) {
    process.world.note(
        () -> process.id() + " has cleaned up " + count + " records of " + partition);
  }

  private final class Transfer implements TransferRunner.Ports {

    private final int partition;
    private final RingId of;
    private final Directory.Move move;
    private final ProcessHost host = new ProcessHost(process);
    private final TransferRunner runner;

    Transfer(int partition, Ring ring) {
      this.partition = partition;
      this.of = ring.id();
      this.move = new Directory.Move(of, partition);
      var request =
          new TransferRunner.Request(
              partition, ring, settings, new ReplyTo<>(this::compare), enroller);
      this.runner = new TransferRunner(host, this, request);
      Checkpoint first = process.world.scenario.fetchesRecords ? Checkpoint.START : AT_END;
      runner.begin(
          process.machine.directory.checkpoints.getOrDefault(move, first), process.peers.others());
      if (process.machine.catalog().hasConsistentTypes()) tell(TransferRunner::onConsistentType);
    }

    /** Another ring version stops the transfer. */
    boolean continuesIn(Ring ring) {
      if (of.equals(ring.id())) tell(it -> it.onRing(ring));
      boolean continues = of.equals(ring.id()) && !runner.isFinished();
      if (!continues) host.end();
      return continues;
    }

    private void compare(AntiEntropy.Command command) {
      boolean isOmitted =
          process.world.has(PlantedFault.NO_COMPARISON)
              && process.machine.ring().stage(partition) == Stage.JOINT;
      if (isOmitted && command instanceof AntiEntropy.Compare it)
        it.replyTo().tell(new AntiEntropy.Compared(partition, it.number()));
      else process.repair.ref.tell(command);
    }

    void tell(Consumer<TransferRunner> input) {
      if (!runner.isFinished()) input.accept(runner);
    }

    @Override
    public void requestFetch() {
      host.enqueue(runner::onFetchGranted);
    }

    @Override
    public void releaseFetch() {}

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
    public void publish(TransferMark mark) {
      process.enqueue(
          () -> {
            Ring ring = process.machine.ring();
            if (of.equals(ring.id()))
              process.machine.journal.learn(
                  ring.with(ring.marks().with(partition, process.id(), mark)));
          });
    }
  }
}
