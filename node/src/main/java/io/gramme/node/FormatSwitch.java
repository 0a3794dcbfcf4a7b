package io.gramme.node;

import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Feature;
import io.gramme.core.ring.Ring;
import io.gramme.replica.vnode.FirstHorizon;
import io.gramme.service.NodeView;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.DiskFormat;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Switches a node to format 6, for good, when all members support it or one uses it. The data
 * directory stores the format before anything uses it. Thread-safe.
 */
final class FormatSwitch implements FirstHorizon {

  private static final Logger LOG = LoggerFactory.getLogger(FormatSwitch.class);
  private static final Duration CHECK_EVERY = Duration.ofMillis(200);

  private record CheckDue() {}

  private final DataDirectory directory;
  private final NodeView view;
  private final Duration grace;
  private volatile Optional<HybridTime> horizon = Optional.empty();
  private boolean mayHaveConfirmed;

  /**
   * @param grace the minimum age of reaped tombstones
   */
  FormatSwitch(DataDirectory directory, NodeView view, Duration grace) {
    this.directory = directory;
    this.view = view;
    this.grace = grace;
    mayHaveConfirmed = directory.previousStart() > 0;
    if (directory.format().isLatest()) use(directory.format());
  }

  /** The actor that repeats {@link #check} until the switch. It needs a blocking dispatcher. */
  Behavior<?> checks() {
    return Behaviors.<CheckDue>withTimers(timers -> {
      timers.startTimerWithFixedDelay(new CheckDue(), CHECK_EVERY);
      return Behaviors.receiveMessage(due -> {
        check();
        if (horizon.isPresent()) timers.cancelAll();
        return Behaviors.same();
      });
    });
  }

  /** Switches if the ring allows it. Only then does the call wait for the disk. */
  void check() {
    if (horizon.isEmpty() && view.ring().filter(this::allowsFormat).isPresent()) follow();
  }

  private boolean allowsFormat(Ring ring) {
    return view.probeAnswers().values().stream().anyMatch(peer -> usesFormat(peer, ring))
        || view.formats().features().contains(Feature.FORMAT_6.text())
            && view.membersLacking(Feature.FORMAT_6).isEmpty();
  }

  private boolean usesFormat(ProbeAnswer peer, Ring ring) {
    return peer.formats().isLatest()
        && ring.participants().contains(peer.id())
        && !view.state().identity().excludes(peer.ring());
  }

  @Override
  public Optional<HybridTime> get() {
    return horizon;
  }

  @Override
  public boolean follow() {
    if (horizon.isEmpty()) store();
    return horizon.isPresent();
  }

  @Override
  public synchronized boolean coverConfirmation() {
    mayHaveConfirmed = true;
    return horizon.isEmpty();
  }

  /** A horizon from a wrong clock would either miss tombstones or outrank later writes. */
  private synchronized void store() {
    if (horizon.isPresent() || mayHaveConfirmed && view.time().isDisputed()) return;
    long millis = mayHaveConfirmed ? Math.max(0, view.nowMillis() - grace.toMillis()) : 0;
    var format = new DiskFormat(DiskFormat.LATEST, HybridTime.ofMillis(millis));
    try {
      directory.store(format);
    } catch (IOException e) {
      // The status already reports a full or failing disk.
      LOG.debug("Cannot store the disk format; the next check retries", e);
      return;
    }
    use(format);
    if (directory.previousStart() > 0)
      LOG.info("This node writes format 6 from now on. Version 0.6.0 can no longer read its data");
  }

  private void use(DiskFormat format) {
    horizon = Optional.of(format.firstHorizon());
    view.publishFormat6();
  }
}
