package io.gramme.drill;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The seeded choices of a {@link DisasterStep}.
 *
 * @param victims the members that lose their disks
 * @param moments at most two, the earlier one first. A victim without a copy returns empty
 * @param starts the victims, and the survivors that were stopped too
 */
record Disaster(Set<String> victims, List<Moment> moments, List<Start> starts) {

  enum Copy {
    /** One that the operator has put aside earlier, or else a snapshot. */
    OLD_DISK,
    SNAPSHOT,
    BACKUP
  }

  /** The copies that are taken together, and whether the ring reaps the deletes that follow. */
  record Moment(Map<String, Copy> copies, boolean reaps) {}

  record Start(String id, boolean followsPause) {}

  static Disaster of(Random random, Collection<String> members, int count) {
    List<String> victims = Dice.some(random, count, members);
    Map<String, Copy> earlier = new TreeMap<>();
    Map<String, Copy> later = new TreeMap<>();
    for (String id : victims) {
      Map<String, Copy> moment = random.nextInt(3) == 0 ? later : earlier;
      // Some disk must have the present members and properties.
      if (count == members.size() && id.equals(victims.get(0))) moment.put(id, Copy.SNAPSHOT);
      else if (random.nextBoolean()) moment.put(id, Dice.one(random, List.of(Copy.values())));
    }
    List<Moment> moments = new ArrayList<>();
    for (Map<String, Copy> copies : List.of(earlier, later))
      if (!copies.isEmpty()) moments.add(new Moment(copies, random.nextInt(4) > 0));
    List<String> stopped = new ArrayList<>();
    for (String id : Dice.some(random, members.size(), members))
      if (victims.contains(id) || random.nextInt(4) == 0) stopped.add(id);
    // Many operators begin with the hosts that have data.
    if (random.nextBoolean())
      stopped.sort(
          Comparator.comparing(
              id -> victims.contains(id) && !earlier.containsKey(id) && !later.containsKey(id)));
    List<Start> starts = new ArrayList<>();
    for (String id : stopped) starts.add(new Start(id, !starts.isEmpty() && random.nextInt(4) > 0));
    return new Disaster(new TreeSet<>(victims), moments, starts);
  }
}
