package io.gramme.simulation.feed;

import io.gramme.core.model.Key;
import io.gramme.simulation.Machine;
import io.gramme.simulation.Messages;
import io.gramme.simulation.World;
import java.util.List;

/**
 * An absence of the consumer in which the logs with the only entries of some changes are lost.
 * Random faults almost never take them all.
 */
final class ScriptedAbsence {

  private final World world;
  private final FeedScenario feed;
  private final Theme theme;
  private final Content content;
  private final Writer writer;
  private final FeedConsumer consumer;

  ScriptedAbsence(
      World world, FeedScenario feed, Content content, Writer writer, FeedConsumer consumer) {
    this.world = world;
    this.feed = feed;
    this.theme = feed.theme;
    this.content = content;
    this.writer = writer;
    this.consumer = consumer;
  }

  void play() {
    content.awaitEqualReplicas();
    consumer.awaitCompletePage();
    consumer.leave();
    if (theme == Theme.JOINED_NODES_ARE_DAMAGED) damageNewNodes();
    else loseReapedDeletes();
  }

  /** The cursor stays young, and has never seen the logs of the new nodes. */
  private void damageNewNodes() {
    world.operator.join(2);
    content.awaitEqualReplicas();
    feed.keys.forEach(writer::put);
    world.runFor(500);
    joined().forEach(it -> it.disks.loseTables());
  }

  private List<Machine> joined() {
    return world.members.all().subList(world.scenario.members, world.members.all().size());
  }

  private void loseReapedDeletes() {
    List<Machine> victims =
        switch (theme) {
          case JOINED_NODES_LOSE_DISKS -> deleteAtNewNodes();
          case STALE_NODE_LOSES_DISK -> deleteWithoutOneNode();
          default -> deleteEverywhere();
        };
    world.await(Content.RECOVERY_MILLIS, "tombstones stay", this::areTombstonesReaped);
    for (Machine victim : victims)
      world.random.<Runnable>any(List.of(victim.disks::wipe, victim.disks::loseTables)).run();
  }

  private List<Machine> deleteEverywhere() {
    deleteAt(world.members.all());
    return world.members.all().stream().filter(any -> world.random.chance(750)).toList();
  }

  private List<Machine> deleteAtNewNodes() {
    world.operator.join(5);
    content.awaitEqualReplicas();
    deleteAt(world.members.all());
    return joined();
  }

  /** The consumer reads one page at a node that has just returned with the old values. */
  private List<Machine> deleteWithoutOneNode() {
    Machine stale = world.members.all().get(0);
    List<Machine> others = world.members.all().subList(1, world.members.all().size());
    for (Machine other : others) {
      world.network.cut(stale.id, other.id);
      world.network.cut(other.id, stale.id);
    }
    deleteAt(others);
    world.network.heal();
    stale.deliver(it -> it.peers.notice());
    consumer.askAt(stale, 100);
    return List.of(stale);
  }

  private void deleteAt(List<Machine> machines) {
    world.await(Content.RECOVERY_MILLIS, "values stay", () -> deleteValuesAt(machines));
  }

  /** Returns whether no value was left. A delete removes nothing if its read has failed. */
  private boolean deleteValuesAt(List<Machine> machines) {
    List<Key> left =
        feed.keys.stream()
            .filter(key -> machines.stream().anyMatch(it -> hasValue(it, key)))
            .toList();
    left.forEach(key -> writer.deleteAt(world.random.any(machines), key));
    return left.isEmpty();
  }

  private static boolean hasValue(Machine machine, Key key) {
    return !Messages.valuesOf(machine.record(key).siblings()).isEmpty();
  }

  private boolean areTombstonesReaped() {
    return feed.keys.stream()
        .allMatch(key ->
            world.members.all().stream().allMatch(it -> it.record(key).siblings().isEmpty()));
  }
}
