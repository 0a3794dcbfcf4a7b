package io.gramme.simulation.vnodes;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Key;
import io.gramme.simulation.RandomSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs and judges the histories of a change feed. A bucket with data receives a feed, and a
 * consumer follows it under faults. Then the replicas must become equal, the consumer must reach a
 * complete page, and its mirror must equal the bucket. Not thread-safe.
 */
final class FeedSimulation {

  private static final long ENROLMENT_MILLIS = 60_000;

  private final ContextLender lender = new ContextLender();

  Verdict run(long seed, FeedFault fault, boolean isTraced) {
    RandomSource random = new RandomSource(seed);
    Scenario scenario = new Scenario(new FeedScenario(seed, fault, random), random);
    return lender.lend(
        context -> {
          World world = new World(random, scenario, PlantedFault.NONE, isTraced, context);
          Optional<String> violation = ViolationException.of(new History(world)::play);
          return new Verdict(violation, world.counts, world.trace());
        });
  }

  private static final class History {

    private final World world;
    private final FeedScenario feed;
    private final List<Key> keys;
    private final Operator operator;
    private final Writer writer;
    private final Content content;
    private final Mirror mirror;
    private final FeedConsumer consumer;

    History(World world) {
      this.world = world;
      this.feed = world.scenario.feed.orElseThrow();
      this.keys = world.scenario.allKeys();
      this.operator = new Operator(world);
      this.writer = new Writer(world);
      this.content = new Content(world);
      this.mirror = new Mirror(world);
      this.consumer = new FeedConsumer(world, mirror);
    }

    void play() {
      world.note(world.scenario::toString);
      operator.createRing();
      if (feed.isConsistent)
        world.await(
            ENROLMENT_MILLIS, "no votes", () -> world.machines.stream().anyMatch(Machine::votes));
      keys.forEach(writer::put);
      world.runFor(world.random.any(List.of(5, 1_000)));
      turnFeedOn();
      world.runFor(world.random.any(List.of(5, 100)));
      Nemesis nemesis = new Nemesis(world);
      nemesis.begin();
      writer.workUntil(world.now() + feed.writingMillis);
      world.timeline.after(
          world.random.chance(500) ? 0 : world.random.below(feed.writingMillis), consumer::begin);
      world.runFor(feed.durationMillis);
      nemesis.end();
      keepFeedOn();
      if (feed.theme.hasScript()) new ScriptedAbsence(world, content, writer, consumer).play();
      check();
    }

    private void turnFeedOn() {
      operator.set(world.random.any(world.participants()), BucketProperties.CHANGES, true);
    }

    /** The request that should turn the feed on again may have met a stopped node. */
    private void keepFeedOn() {
      if (!world.latestCatalog().hasFeed(world.scenario.bucket())) turnFeedOn();
      world.timeline.after(1_000, this::keepFeedOn);
    }

    /** A late message or a deleted hint may still change the bucket, so it is read twice. */
    private void check() {
      List<Set<String>> values;
      do {
        content.awaitEqualReplicas();
        values = content.values();
        consumer.resume();
        consumer.awaitCompletePage();
      } while (!content.areReplicasEqual() || !values.equals(content.values()));
      for (int i = 0; i < keys.size(); i++)
        if (!world.lostWrites.concern(keys.get(i))) mirror.check(keys.get(i), values.get(i));
    }
  }
}
