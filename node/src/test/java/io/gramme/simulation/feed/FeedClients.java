package io.gramme.simulation.feed;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.simulation.Clients;
import io.gramme.simulation.Event;
import io.gramme.simulation.Fault;
import io.gramme.simulation.Machine;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.World;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A bucket with data receives a feed, and a consumer follows it under faults. Then the replicas
 * must become equal, the consumer must reach a complete page, and its mirror must equal the bucket.
 */
public final class FeedClients implements Clients {

  private static final long ENROLMENT_MILLIS = 60_000;

  private final World world;
  private final FeedScenario feed;
  private final Writer writer;
  private final Content content;
  private final Mirror mirror;
  private final LostWrites lostWrites;
  private final LostLogs lostLogs;
  private final FeedConsumer consumer;
  private long endMillis;

  public FeedClients(World world) {
    this(world, new FeedScenario(world.scenario, Theme.ANYTHING, false));
  }

  FeedClients(World world, FeedScenario feed) {
    this.world = world;
    this.feed = feed;
    this.writer = new Writer(world, feed);
    this.content = new Content(world, feed);
    this.mirror = new Mirror(world, feed);
    this.lostWrites = new LostWrites(world, feed);
    this.lostLogs = new LostLogs(world, feed);
    Logs logs = new Logs(world, feed);
    this.consumer = new FeedConsumer(world, feed, mirror, lostLogs, logs);
    List.of(lostWrites, lostLogs, logs).forEach(world::observe);
  }

  @Override
  public Map<Scope, Map<String, Object>> buckets() {
    return Map.of(Scope.ofType(feed.bucket.type()), feed.properties);
  }

  @Override
  public void prepare() {
    if (feed.isConsistent)
      world.await(
          ENROLMENT_MILLIS,
          "no votes",
          () -> world.members.all().stream().anyMatch(Machine::votes));
    feed.keys.forEach(writer::put);
    world.runFor(world.random.any(List.of(5, 1_000)));
    turnOn(world.members.anyParticipant());
    world.runFor(world.random.any(List.of(5, 100)));
  }

  @Override
  public void begin() {
    endMillis = world.now() + feed.durationMillis;
    writer.workUntil(world.now() + feed.writingMillis);
    world.timeline.after(
        world.random.chance(500) ? 0 : world.random.below(feed.writingMillis), consumer::begin);
  }

  @Override
  public boolean isDone() {
    return world.now() >= endMillis;
  }

  @Override
  public void send(NodeProcess from, NodeId to, Command command, Runnable network) {
    int perMille =
        command instanceof VnodeProtocol.Merge
            ? feed.lostCommandsPerMille
            : feed.lostCommandsPerMille / 3;
    boolean isLost =
        world.hasFaults()
            && !to.equals(from.id())
            && isForBucket(command)
            && world.random.chance(perMille);
    if (!isLost) network.run();
  }

  private boolean isForBucket(Command command) {
    if (command instanceof VnodeProtocol.Merge it) return it.key().bucket().equals(feed.bucket);
    return command instanceof VnodeProtocol.Get it
        ? it.key().bucket().equals(feed.bucket)
        : feed.isConsistent;
  }

  @Override
  public void inject(Fault fault, Machine machine) {
    if (fault == Fault.RESTART_FEED) {
      world.count(FeedEvent.FEEDS_TURNED_OFF, machine.id);
      world.operator.set(machine, feed.bucket, BucketProperties.CHANGES, false);
      Machine other = world.members.anyParticipant();
      world.timeline.after(world.nemesis.millis(), () -> turnOn(other));
    } else if (!feed.isConsistent) {
      int replicas = world.random.between(1, 5);
      world.count(Event.CHANGES_OF_N_VAL, machine.id);
      world.operator.set(machine, feed.bucket, "n_val", replicas);
      lostLogs.onReplicas(replicas);
    }
  }

  private void turnOn(Machine machine) {
    world.operator.set(machine, feed.bucket, BucketProperties.CHANGES, true);
  }

  /** The request that should turn the feed on again may have met a stopped node. */
  private void keepFeedOn() {
    if (!world.members.latestCatalog().hasFeed(feed.bucket)) turnOn(world.members.anyParticipant());
    world.timeline.after(1_000, this::keepFeedOn);
  }

  /** A late message or a deleted hint may still change the bucket, so it is read twice. */
  @Override
  public void check() {
    keepFeedOn();
    if (feed.theme.hasScript()) new ScriptedAbsence(world, feed, content, writer, consumer).play();
    List<Set<String>> values;
    do {
      content.awaitEqualReplicas();
      values = content.values();
      consumer.resume();
      consumer.awaitCompletePage();
    } while (!content.areReplicasEqual() || !values.equals(content.values()));
    for (int i = 0; i < feed.keys.size(); i++)
      if (!lostWrites.concern(feed.keys.get(i))) mirror.check(feed.keys.get(i), values.get(i));
  }

  @Override
  public String toString() {
    return feed + ", retention " + world.scenario.logRetention;
  }
}
