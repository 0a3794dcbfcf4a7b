package io.gramme.node;

import io.gramme.cluster.liveness.NodeAddress;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.service.NodeView;
import io.gramme.storage.DataDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** Stores the {@link io.gramme.storage.SyncMarks} once per second, if they have changed. */
final class SyncMarkWriter extends AbstractBehavior<SyncMarkWriter.Command> {

  sealed interface Command {}

  private record StoreDue() implements Command {}

  /**
   * The dependencies of the actor.
   *
   * @param hints its writes count too, because a hint can be the only copy of a write
   * @param isChecked false until peers have checked the mark, which a higher one would prevent
   */
  record Dependencies(
      DataDirectory directory, DataDirectory hints, NodeView view, BooleanSupplier isChecked) {}

  private static final Duration STORE_EVERY = Duration.ofSeconds(1);

  static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(new StoreDue(), STORE_EVERY);
      return Behaviors.setup(context -> new SyncMarkWriter(context, dependencies));
    });
  }

  private final Dependencies dependencies;
  private long markedBatches;

  private SyncMarkWriter(ActorContext<Command> context, Dependencies dependencies) {
    super(context);
    this.dependencies = dependencies;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder().onMessage(StoreDue.class, this::onStoreDue).build();
  }

  private Behavior<Command> onStoreDue(StoreDue message) {
    if (dependencies.view().state().isBlank()) return this;
    DataDirectory directory = dependencies.directory();
    long batches =
        dependencies.isChecked().getAsBoolean()
            ? batchesOf(directory) + batchesOf(dependencies.hints())
            : markedBatches;
    try {
      directory.syncMarks().store(batches != markedBatches, probedMarks(), directoriesOfRing());
      markedBatches = batches;
    } catch (IOException e) {
      // The status already reports a full or failing disk.
      getContext().getLog().debug("Cannot store the sync marks; the next turn retries", e);
    }
    return this;
  }

  private static long batchesOf(DataDirectory directory) {
    return directory.writer().stats().totals().batches();
  }

  private Map<String, Long> probedMarks() {
    return dependencies.view().probeAnswers().values().stream()
        .collect(Collectors.toMap(ProbeAnswer::directoryId, ProbeAnswer::syncMark, Math::max));
  }

  private Set<String> directoriesOfRing() {
    return dependencies.view().state().addresses().entries().values().stream()
        .map(NodeAddress::directoryId)
        .collect(Collectors.toSet());
  }
}
