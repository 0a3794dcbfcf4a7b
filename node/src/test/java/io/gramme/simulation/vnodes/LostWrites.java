package io.gramme.simulation.vnodes;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The keys of which a fault has taken the last copy of a write. A feed does not withdraw such a
 * write, so its promise ends for these keys.
 */
final class LostWrites {

  private final World world;
  private final Set<Key> keys = new HashSet<>();

  LostWrites(World world) {
    this.world = world;
  }

  /** Runs a fault, and compares all that the ring stores before and after it. */
  void during(Runnable fault) {
    if (world.scenario.isConsistent()) {
      fault.run();
      return;
    }
    List<Key> all = world.scenario.allKeys();
    List<Set<String>> before = all.stream().map(this::values).toList();
    fault.run();
    for (int i = 0; i < all.size(); i++) {
      Key key = all.get(i);
      if (values(key).equals(before.get(i)) || !keys.add(key)) continue;
      world.count(Event.KEYS_WITH_LOST_WRITES, 1);
      world.note(() -> "the ring loses a write of " + key.name().text());
    }
  }

  boolean concern(Key key) {
    return keys.contains(key);
  }

  private Set<String> values(Key key) {
    Siblings all = Siblings.NONE;
    for (Machine machine : world.participants()) {
      all = all.merge(machine.record(key).siblings());
      for (var hint : machine.hints().entrySet())
        if (hint.getKey().key().equals(key)) all = all.merge(hint.getValue().record().siblings());
    }
    return Mirror.valuesOf(all);
  }
}
