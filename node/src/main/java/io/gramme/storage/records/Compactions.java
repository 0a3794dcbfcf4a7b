package io.gramme.storage.records;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Durability;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.SpaceGuard;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.DeadRange;
import io.gramme.storage.entries.KeyRange;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.CompactionPlan.Job;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Returns the space of deleted entries, in steps. An engine compacts only in proportion to later
 * writes, and deletes are small.
 *
 * <p>One caller alternates between {@link #prepare} and {@link #perform}, and pauses for a few
 * seconds when no step is due. Both wait for the disk. Other threads can read the figures.
 */
public final class Compactions {

  private static final Logger LOG = LoggerFactory.getLogger(Compactions.class);
  private static final long MAX_STEP_BYTES = 128 << 20;
  private static final long MIN_STEP_BYTES = 4 << 20;

  /** The number of pauses after a failed step. */
  private static final int PAUSES_AFTER_FAILURE = 3;

  /** The counts are stored again with the next delete, so the result does not matter. */
  private static final WriteListener IGNORED =
      new WriteListener() {
        @Override
        public void stored() {}

        @Override
        public void failed(WriteFailure reason) {}
      };

  private final Engine engine;
  private final GroupCommit writer;
  private final SpaceGuard space;
  private final DamageReporter damage;
  private final Sweep sweep;

  /** The planned jobs, the first without its compacted beginning. Without any, the sweep runs. */
  private final Deque<Job> jobs = new ArrayDeque<>();

  private Map<Blob, DeadRange> lastSeen = Map.of();
  private Optional<KeyRange> step = Optional.empty();
  private boolean hasPaused = true;
  private int pausesLeft;
  private boolean isFailing;
  private volatile long steps;

  public Compactions(
      Engine engine, GroupCommit writer, SpaceGuard space, DamageReporter damage, Sweep sweep) {
    this.engine = engine;
    this.writer = writer;
    this.space = space;
    this.damage = damage;
    this.sweep = sweep;
  }

  /**
   * Selects the next step.
   *
   * @return its approximate size on disk; empty if no step is due
   */
  public synchronized OptionalLong prepare() {
    step = Optional.empty();
    OptionalLong bytes = attempt(this::select).orElse(OptionalLong.empty());
    hasPaused = bytes.isEmpty();
    return bytes;
  }

  /** Performs the step that {@link #prepare} has selected. After a failure, a later one repeats. */
  public synchronized void perform() {
    step.ifPresent(keys -> attempt(() -> compact(keys)));
    step = Optional.empty();
  }

  /** The size of deleted entries that no step has compacted yet, before compression. */
  public long deadBytes() {
    return writer.dead().bytes();
  }

  /** The number of completed steps. */
  public long steps() {
    return steps;
  }

  private OptionalLong select() {
    long room = space.compactionRoom();
    engine.limitCompactions(room);
    if (pausesLeft > 0) {
      pausesLeft--;
      return OptionalLong.empty();
    }
    long stepBytes = Math.max(MIN_STEP_BYTES, Math.min(MAX_STEP_BYTES, room / 2));
    if (jobs.isEmpty() && (hasPaused || !sweep.rest().isEmpty())) plan(stepBytes);
    KeyRange rest = jobs.isEmpty() ? sweep.rest() : jobs.getFirst().keys();
    if (rest.isEmpty()) return OptionalLong.empty();
    // A small remainder would cost as much as a step.
    boolean isLast = diskBytes(rest) < stepBytes * 3 / 2;
    KeyRange keys = isLast ? rest : rest.beginning(part -> diskBytes(part) >= stepBytes);
    step = Optional.of(keys);
    return OptionalLong.of(diskBytes(keys));
  }

  /** The deletes of a section have ended if its count is the same as in the previous plan. */
  private void plan(long stepBytes) {
    SortedMap<Blob, DeadRange> dead = writer.dead().bySection();
    boolean isLow = space.isLow();
    jobs.addAll(
        new CompactionPlan(
                this::diskBytes,
                section -> isLow || dead.get(section).equals(lastSeen.get(section)),
                stepBytes)
            .jobs(dead));
    lastSeen = dead;
  }

  private boolean compact(KeyRange keys) {
    boolean isComplete =
        space.compactionRoom() > engine.headroom().minBytes()
            && engine.compact(keys.from().bytes(), keys.to().bytes(), this::hasRoom);
    if (isComplete) onCompacted(keys);
    else onFailure("the disk has too little room, or a backup has interrupted the step");
    return isComplete;
  }

  private boolean hasRoom() {
    return space.compactionRoom() > 0;
  }

  private void onCompacted(KeyRange keys) {
    steps = steps + 1;
    isFailing = false;
    if (jobs.isEmpty()) {
      sweep.onCompacted(keys);
      return;
    }
    Job job = jobs.removeFirst();
    KeyRange rest = job.keys().after(keys);
    if (rest.isEmpty()) {
      writer.dead().subtract(job.sections());
      writer.submitShrinking(List.of(), 0, Durability.OS, IGNORED);
    } else {
      jobs.addFirst(new Job(rest, job.sections()));
    }
  }

  /** A later plan contains the job again. The others may free the room that it needs. */
  private void onFailure(String reason) {
    if (!isFailing)
      LOG.warn("Cannot compact deleted entries now. The node tries again: {}", reason);
    isFailing = true;
    pausesLeft = PAUSES_AFTER_FAILURE;
    jobs.pollFirst();
  }

  private <T> Optional<T> attempt(Supplier<T> work) {
    try {
      return Optional.of(work.get());
    } catch (StoreDamagedException e) {
      damage.reportDamage(e);
      onFailure(e.getMessage());
    } catch (StorageFailedException e) {
      onFailure(e.getMessage());
    } catch (StorageClosedException e) {
      LOG.debug("The database closed during a compaction", e);
    }
    return Optional.empty();
  }

  private long diskBytes(KeyRange keys) {
    return engine.approximateBytes(keys.from().bytes(), keys.to().bytes());
  }
}
