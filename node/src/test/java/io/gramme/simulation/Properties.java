package io.gramme.simulation;

import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** One process's view of the buckets' {@code n_val}. The latest setting applies. */
final class Properties {

  private static final long GOSSIP_MILLIS = 1_000;

  /**
   * A setting of a bucket.
   *
   * @param number a later setting has a greater one
   */
  record Setting(int replicas, long number) {}

  private final NodeProcess process;

  Properties(NodeProcess process) {
    this.process = process;
  }

  void begin() {
    process.comparisons().onReplicas(maxReplicas(), false);
    gossip();
  }

  private int maxReplicas() {
    return process.cluster().scenario().items().stream()
        .mapToInt(process.machine()::replicas)
        .max()
        .orElseThrow();
  }

  /** A copy of the current number of replicas per bucket. */
  ToIntFunction<Bucket> replicas() {
    Map<Bucket, Integer> now = new HashMap<>();
    for (Item item : process.cluster().scenario().items())
      now.put(item.key().bucket(), process.machine().replicas(item));
    return now::get;
  }

  /** Fetches settings that the node missed. */
  private void gossip() {
    List<NodeId> peers =
        process.reachable().stream().filter(node -> !node.equals(process.id())).toList();
    if (!peers.isEmpty())
      process.send(
          process.random().any(peers),
          there -> {
            Map<String, Setting> all = new TreeMap<>(there.machine().settings());
            there.answer(process, () -> all.forEach(this::merge));
          });
    process.after(GOSSIP_MILLIS, this::gossip);
  }

  /** Sets the number of replicas of a bucket and sends it to all reachable nodes. */
  void set(String bucket, Setting setting) {
    process.noteEverywhere("sets n_val of " + bucket + " to", setting.replicas());
    merge(bucket, setting);
    for (NodeId peer : process.reachable())
      process.send(peer, there -> there.properties().merge(bucket, setting));
  }

  private void merge(String bucket, Setting setting) {
    Map<String, Setting> known = process.machine().settings();
    Setting mine = known.get(bucket);
    if (mine != null && mine.number() >= setting.number()) return;
    Item item =
        process.cluster().scenario().items().stream()
            .filter(each -> each.settings().bucket().equals(bucket))
            .findFirst()
            .orElseThrow();
    int before = process.machine().replicas(item);
    known.put(bucket, setting);
    if (setting.replicas() > before) process.comparisons().onReplicas(maxReplicas(), true);
  }
}
