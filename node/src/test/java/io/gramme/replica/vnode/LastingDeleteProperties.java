package io.gramme.replica.vnode;

import static io.gramme.replica.vnode.ExpiringReplica.adding;
import static io.gramme.replica.vnode.ExpiringReplica.removing;
import static io.gramme.replica.vnode.ExpiringReplica.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.CoreRule;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.datatypes.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Replicas of an expiring set that rarely meet, and whose clients often delete it. */
@CoreRule
class LastingDeleteProperties {

  private static final int SECONDS = 50;
  private static final int LONG = 99;

  /**
   * What a replica must show once it has seen a dot.
   *
   * @param untilSecond the end of the update's lifetime; a delete has none
   */
  private record Effect(Dot dot, int untilSecond, List<String> held, List<String> removed) {}

  @Property(tries = 300)
  void showsWhatLivesAndNothingThatWasDeleted(@ForAll long seed) {
    Random random = new Random(seed);
    List<ExpiringReplica> replicas =
        Stream.generate(() -> new ExpiringReplica(random.nextLong())).limit(3).toList();
    Map<String, Dot> added = new TreeMap<>();
    List<Effect> effects = new ArrayList<>();
    for (int second = 1; second < SECONDS; second++) {
      ExpiringReplica replica = replicas.get(random.nextInt(replicas.size()));
      ExpiringReplica other = replicas.get(random.nextInt(replicas.size()));
      VersionVector read = other.siblings().context();
      int lifetime = random.nextInt(4) == 0 ? LONG : 2 + random.nextInt(8);
      List<String> covered =
          added.keySet().stream().filter(it -> read.covers(added.get(it))).toList();
      switch (random.nextInt(8)) {
        case 0 -> {
          replica.at(second, read, update(new Operation.Delete(), 0));
          // A delete that leaves a state has a second version with the same time.
          for (Version delete : replica.siblings().deletes().versions())
            if (delete.time().equals(replica.siblings().latestTime()))
              effects.add(new Effect(delete.dot(), Integer.MAX_VALUE, List.of(), covered));
          effects.add(new Effect(replica.lastDot(), Integer.MAX_VALUE, List.of(), covered));
        }
        case 1 -> {
          if (covered.isEmpty()) continue;
          String element = covered.get(random.nextInt(covered.size()));
          replica.at(second, read, removing(element, lifetime));
          effects.add(
              new Effect(replica.lastDot(), second + lifetime, List.of(), List.of(element)));
        }
        case 2 -> replica.scanAt(second);
        case 3, 4 -> replica.receive(other.siblings());
        default -> {
          replica.at(second, VersionVector.EMPTY, adding("e" + second, lifetime));
          added.put("e" + second, replica.lastDot());
          effects.add(
              new Effect(replica.lastDot(), second + lifetime, replica.readAt(second), List.of()));
        }
      }
      check(replica, second, effects);
    }
  }

  private static void check(ExpiringReplica replica, int second, List<Effect> effects) {
    List<String> shown = replica.readAt(second);
    VersionVector seen = replica.siblings().seen();
    Set<String> mayLack = new HashSet<>();
    for (Effect effect : effects) mayLack.addAll(effect.removed());
    for (Effect effect : effects) {
      if (effect.untilSecond() <= second || !seen.covers(effect.dot())) continue;
      assertThat(Collections.disjoint(shown, effect.removed()))
          .as("%s after %s", shown, effect)
          .isTrue();
      assertThat(effect.held()).allMatch(it -> shown.contains(it) || mayLack.contains(it));
    }
  }
}
