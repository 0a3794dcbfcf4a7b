package io.gramme.simulation.feed;

import io.gramme.core.causality.Context;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.simulation.KeyValue;
import io.gramme.simulation.Machine;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.World;
import java.time.Duration;
import java.util.function.Consumer;

/** Writes and deletes the keys of a bucket with a feed, at any node. It repeats no request. */
final class Writer {

  private static final ReadOptions READING = ReadOptions.defaults(Duration.ofSeconds(2));
  private static final WriteOptions WRITING = WriteOptions.defaults(Duration.ofSeconds(3));

  private final World world;
  private final FeedScenario feed;
  private final RandomSource random;
  private int values;

  Writer(World world, FeedScenario feed) {
    this.world = world;
    this.feed = feed;
    this.random = world.random;
  }

  void workUntil(long endMillis) {
    world.timeline.after(
        random.below(2 * feed.writeEveryMillis),
        () -> {
          if (world.now() > endMillis) return;
          Key key = random.any(feed.keys);
          if (random.chance(350)) deleteAt(anyMachine(), key);
          else put(key);
          workUntil(endMillis);
        });
  }

  void put(Key key) {
    boolean expires = random.chance(feed.expiriesPerMille);
    Lifetime lifetime = expires ? new Lifetime(random.between(1, 4)) : Lifetime.ENDLESS;
    Value value = Value.text("v" + ++values);
    if (random.chance(300)) write(anyMachine(), key, Context.NONE, value, lifetime);
    else replace(anyMachine(), key, value, lifetime);
  }

  void deleteAt(Machine machine, Key key) {
    replace(machine, key, new Tombstone(), Lifetime.ENDLESS);
  }

  private Machine anyMachine() {
    return world.members.anyParticipant();
  }

  private void replace(Machine machine, Key key, Payload payload, Lifetime lifetime) {
    Consumer<ReadOutcome> then = read -> write(machine, key, contextOf(read), payload, lifetime);
    machine.deliver(process -> new KeyValue(process).get(key, READING, then));
  }

  private static Context contextOf(ReadOutcome read) {
    return read instanceof ReadOutcome.Found found ? found.context() : Context.NONE;
  }

  private void write(Machine machine, Key key, Context seen, Payload payload, Lifetime lifetime) {
    String what = payload instanceof Value value ? value.data().text() : "a tombstone";
    world.note(key, () -> machine.id + " is asked to write " + what);
    world.timeline.after(
        1,
        () ->
            machine.deliver(process ->
                new KeyValue(process)
                    .put(key, seen, payload, WRITING.lasting(lifetime), this::count)));
  }

  private void count(WriteOutcome outcome) {
    if (outcome instanceof WriteOutcome.Written) world.count(FeedEvent.WRITES_TO_FEED, 1);
  }
}
