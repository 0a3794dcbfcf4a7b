package io.gramme.soak;

import io.gramme.soak.FaultPlan.Round;
import io.gramme.soak.FaultPlan.Step;
import io.gramme.soak.history.Content;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.HistoryFile;
import io.gramme.soak.history.Key;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * One run, in rounds of about a minute. In a round, clients send requests during faults. Then they
 * stop, the ring heals, and the keys of the round are audited. At the end, those of earlier rounds
 * are audited again, because later faults must not change them.
 *
 * <p>Each round also audits the mirrors of the feeds, because a later lost disk repeats keys and
 * would hide a missed change.
 *
 * @param progress receiver of a line per round
 */
record SoakRun(
    Options options,
    DevCluster cluster,
    Nodes nodes,
    HistoryFile history,
    Consumer<String> progress) {

  private static final String KEY_PREFIX = "k";

  /** No round begins if less time is left. */
  private static final Duration HALF_A_ROUND = Duration.ofSeconds(30);

  /**
   * The options of a run.
   *
   * @param rate requests per second
   */
  record Options(long seed, int minutes, int rate) {}

  /** Starts the nodes and writes the history. The nodes still run afterwards. */
  void run() throws InterruptedException {
    history.append(new Entry.Start(options.seed(), Instant.now().toString()));
    String problem = "";
    try (FeedConsumers consumers = new FeedConsumers(nodes, history)) {
      for (int node : FaultPlan.allNodes()) cluster.machine(node).boot();
      cluster.run("start", "--redis", Nodes.COUNT);
      new Buckets(nodes).create(FaultPlan.allNodes());
      new Healing(nodes, FaultPlan.allNodes()).await();
      // After this complete page, no cursor has a lost log.
      consumers.audit(FaultPlan.allNodes(), Map.of(), List.of());
      runRounds(consumers);
    } catch (RunFailedException | UncheckedIOException e) {
      problem = e.getMessage();
    }
    history.append(new Entry.End(history.nowMicros(), problem));
  }

  private void runRounds(FeedConsumers consumers) throws InterruptedException {
    Deadline lastBegin = Deadline.after(Duration.ofMinutes(options.minutes()).minus(HALF_A_ROUND));
    int minRounds = Math.min(options.minutes(), FaultPlan.ROUNDS_OF_ALL_KINDS);
    FaultPlan plan = new FaultPlan(options.seed());
    SplittableRandom random = new SplittableRandom(options.seed());
    List<Key> earlier = new ArrayList<>();
    ConsistentKeys consistentKeys = new ConsistentKeys();
    PatchWorkload patches = new PatchWorkload(nodes, history);
    RedisWorkload redis = new RedisWorkload(cluster::redisAddress, history);
    for (int number = 1; ; number++) {
      Round round = plan.nextRound();
      Workload workload =
          new Workload(
              KEY_PREFIX + number + "-", earlier, consistentKeys, patches, redis, random.split());
      consumers.follow(round.running(), random.split());
      Map<Key, Content> audited = new HashMap<>();
      List<Key> keys = runRound(number, round, workload, audited);
      boolean isLast = number >= minRounds && lastBegin.hasPassed();
      if (isLast) {
        Auditor auditor = new Auditor(nodes, round.members(), history, true);
        audited.putAll(auditor.audit(earlier, 1));
        auditor.query(KEY_PREFIX);
      }
      List<ConsistentKey> raced = isLast ? consistentKeys.all() : consistentKeys.takeRecent();
      // The mirrors come first, because the writes of the other audit would hide a missed change.
      consumers.audit(round.members(), audited, raced.stream().map(ConsistentKey::key).toList());
      new ConsistentAuditor(nodes, round.members(), history).audit(raced);
      patches.audit(round.members(), isLast);
      redis.audit(round.members(), isLast);
      if (isLast) return;
      earlier.addAll(keys);
    }
  }

  /** Returns the ordinary keys of the round, and adds their contents to {@code audited}. */
  private List<Key> runRound(int number, Round round, Workload workload, Map<Key, Content> audited)
      throws InterruptedException {
    Faults faults = new Faults(cluster, nodes, history);
    long beginSeconds = seconds();
    List<Key> keys;
    BulkWorkload bulk = new BulkWorkload(cluster, nodes, round.members(), number);
    try (bulk) {
      bulk.start();
      workload.start(nodes, round.running(), history, options.rate());
      try {
        for (Step step : round.steps()) faults.perform(step, round.members());
      } finally {
        keys = workload.stop();
      }
      bulk.await();
    }
    long stopSeconds = seconds();
    new Healing(nodes, round.members()).await();
    for (int node : round.running()) if (!round.members().contains(node)) faults.retire(node);
    long healedSeconds = seconds();
    Auditor auditor = new Auditor(nodes, round.members(), history, false);
    audited.putAll(auditor.audit(keys, round.members().size()));
    auditor.query(workload.keyPrefix());
    bulk.audit();
    progress.accept(
        "round %d: faults from %d s, healing from %d s, audit of %d keys from %d to %d s"
            .formatted(number, beginSeconds, stopSeconds, keys.size(), healedSeconds, seconds()));
    return keys;
  }

  private long seconds() {
    return history.nowMicros() / 1_000_000;
  }
}
