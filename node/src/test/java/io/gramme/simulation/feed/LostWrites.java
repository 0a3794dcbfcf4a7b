package io.gramme.simulation.feed;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.simulation.DiskFaults;
import io.gramme.simulation.Machine;
import io.gramme.simulation.Messages;
import io.gramme.simulation.Observer;
import io.gramme.simulation.World;
import io.gramme.storage.Loss;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The keys of which a fault has taken the last copy of a write. A feed does not withdraw such a
 * write, so its promise ends for these keys (row "any write"). With {@code sync}, only the loss of
 * a disk is such a fault, and it is enough that it takes the last synced copy.
 */
final class LostWrites implements Observer {

  private final World world;
  private final FeedScenario feed;
  private final Set<Key> keys = new HashSet<>();
  private List<List<Set<String>>> before = List.of();

  LostWrites(World world, FeedScenario feed) {
    this.world = world;
    this.feed = feed;
  }

  @Override
  public void beforeLoss(Machine machine, Loss loss) {
    boolean isExcused =
        !feed.isConsistent && (!feed.isSynced() || DiskFaults.takesSyncedWrites(loss));
    before = isExcused ? feed.keys.stream().map(this::values).toList() : List.of();
  }

  /** Compares all that the ring stores before and after the fault. */
  @Override
  public void afterLoss(Machine machine, Loss loss) {
    for (int i = 0; i < before.size(); i++) {
      Key key = feed.keys.get(i);
      if (values(key).equals(before.get(i)) || !keys.add(key)) continue;
      world.count(FeedEvent.KEYS_WITH_LOST_WRITES, 1);
      world.note(key, () -> "the ring loses a write");
    }
  }

  boolean concern(Key key) {
    return keys.contains(key);
  }

  /** The values of all copies, and with {@code sync} those of the synced copies. */
  private List<Set<String>> values(Key key) {
    Siblings all = Siblings.NONE;
    Siblings synced = Siblings.NONE;
    for (Machine machine : world.members.participants()) {
      all = all.merge(machine.record(key).siblings()).merge(machine.hinted(key));
      if (feed.isSynced())
        synced = synced.merge(machine.syncedRecord(key).siblings()).merge(machine.hinted(key));
    }
    return List.of(Messages.valuesOf(all), Messages.valuesOf(synced));
  }
}
