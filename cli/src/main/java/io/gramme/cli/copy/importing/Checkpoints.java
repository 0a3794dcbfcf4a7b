package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.importing.StateDirectory.Position;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Stores how far a run has come, and the keys that it has rejected. Not thread-safe. */
final class Checkpoints implements AutoCloseable {

  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final StateDirectory state;
  private final RejectedKeys rejected;
  private Position reached = Position.START;
  private String subject = "";
  private long storedNanos = System.nanoTime();

  Checkpoints(StateDirectory state) throws IOException {
    this.state = state;
    this.rejected = new RejectedKeys(state.path());
    this.reached = state.position();
  }

  /**
   * Returns where this run begins. A position is valid only for the same items and the same data
   * directory in the same ring: another ring can have the address, and lack what was sent. Another
   * treatment of existing keys begins at the start too.
   */
  Position begin(Source source, String node, ExistingKeys existing, Consumer<String> notes)
      throws IOException {
    String treatment = existing == ExistingKeys.PROTECT ? "" : " " + existing;
    subject = source.fingerprint().map(it -> node + " " + it + treatment).orElse("");
    boolean continues =
        !subject.isEmpty()
            && subject.equals(reached.subject())
            && reached.items() > 0
            && reached.rejectedBytes() <= rejected.size()
            && source.resume();
    if (!continues) {
      rejected
          .archive()
          .ifPresent(copy ->
              notes.accept("The keys that the previous import rejected are now in " + copy + "."));
      reached = Position.START;
      store();
    }
    rejected.keep(reached.rejectedBytes());
    return reached;
  }

  void reject(Outcome outcome) throws IOException {
    rejected.add(outcome);
  }

  /** Notes acknowledged items. Outcomes that follow the source's last item do not count. */
  void reach(long items, Counts counts) throws IOException {
    if (items == reached.items()) return;
    reached = new Position(subject, items, counts.document(), rejected.size());
    if (System.nanoTime() - storedNanos > INTERVAL_NANOS) store();
  }

  /** The next run begins at the start. */
  void complete() {
    reached = Position.START;
  }

  private void store() throws IOException {
    rejected.sync();
    state.store(reached);
    storedNanos = System.nanoTime();
  }

  @Override
  public void close() throws IOException {
    try (rejected) {
      store();
    }
  }
}
