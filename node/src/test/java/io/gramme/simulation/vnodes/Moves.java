package io.gramme.simulation.vnodes;

import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.ring.Ring;
import io.gramme.documents.TransferStatus.Outgoing;
import io.gramme.repair.transfer.CleanupRunner;
import java.time.Duration;

/** The real {@link CleanupRunner} of a process. */
final class Moves implements CleanupRunner.Listener {

  private static final TransferSettings SETTINGS =
      new TransferSettings(
          1, Duration.ofMillis(300), 1 << 18, Duration.ofSeconds(2), Duration.ofMillis(500));

  private final NodeProcess process;
  private final CleanupRunner cleanup;

  Moves(NodeProcess process) {
    this.process = process;
    this.cleanup = new CleanupRunner(new ProcessHost(process), SETTINGS, this);
  }

  void onRing(Ring ring) {
    cleanup.onRing(ring);
  }

  void onPeers() {
    cleanup.onPeers(process.peers.others());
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
}
