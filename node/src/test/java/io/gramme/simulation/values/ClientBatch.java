package io.gramme.simulation.values;

import io.gramme.core.model.Bucket;
import io.gramme.service.data.KeyWindow;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Runs a request for each key of a bucket in a real {@link KeyWindow}. */
record ClientBatch(Cluster cluster, Bucket bucket) {

  private record Ended(Item item, long bytes) implements KeyWindow.Result {}

  /**
   * @param request begins the request of a key, which reports its end
   */
  void run(BiConsumer<Item, Runnable> request, Runnable onEnd) {
    World world = cluster.world;
    List<Item> items =
        cluster.scenario.items().stream().filter(it -> it.key().bucket().equals(bucket)).toList();
    List<Item> begun = new ArrayList<>();
    var room =
        new KeyWindow.Room(
            new Semaphore(world.random.below(3)),
            bytes -> true,
            () -> TimeUnit.MILLISECONDS.toNanos(world.now()));
    CompletableFuture<Queue<Ended>> results =
        new KeyWindow<Ended>(
                new KeyWindow.Bounds(items.size(), Long.MAX_VALUE, Client.TIMEOUT),
                room,
                (place, timeout) -> {
                  CompletableFuture<Ended> ended = new CompletableFuture<>();
                  Item item = items.get(place);
                  begun.add(item);
                  request.accept(item, () -> ended.complete(new Ended(item, 0)));
                  return ended;
                })
            .run()
            .toCompletableFuture();
    // A stage would hide a violation, so the check is an event of its own.
    results.whenComplete((all, failure) ->
        world.timeline.after(
            0,
            () -> {
              if (!results.join().stream().map(Ended::item).toList().equals(begun))
                throw new ViolationException("a batch reports other keys than it has begun");
              world.count(ValueEvent.BATCHED_KEYS, begun.size());
              onEnd.run();
            }));
  }
}
