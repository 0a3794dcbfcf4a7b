package io.gramme.redis.keys;

import io.gramme.config.RedisSettings.Order;
import io.gramme.core.model.Blob;
import io.gramme.redis.command.KeyCommands;
import io.gramme.redis.resp.Command;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Divides commands among their keys, and the keys among stages that run one after the other. The
 * share of a key is one task, so it has one stage: that of its last delete, which can release a
 * lock, or else that of its first command. Not thread-safe.
 */
final class Stages {
  /** The objects of further keys would take more memory than their commands have reserved. */
  static final int MAX_KEYS = 1_000;

  /**
   * A command for one key.
   *
   * @param entry the number of the client's command. Its parts share a stage
   */
  record Part(int entry, Blob key, Command command) {}

  private final Order order;
  private final List<Part> parts = new ArrayList<>();
  private final Map<Blob, List<Command>> shares = new HashMap<>();
  private final Map<Blob, Integer> stageOfKey = new LinkedHashMap<>();
  private int stage;

  Stages(Order order) {
    this.order = order;
  }

  /** Returns false, and adds nothing, for a key beyond the limit. */
  boolean add(Part part) {
    if (shares.size() == MAX_KEYS && !shares.containsKey(part.key())) return false;
    if (!parts.isEmpty() && waitsFor(parts.get(parts.size() - 1), part)) stage++;
    if (KeyCommands.canReleaseLock(part.command())) stageOfKey.put(part.key(), stage);
    else stageOfKey.putIfAbsent(part.key(), stage);
    shares.computeIfAbsent(part.key(), any -> new ArrayList<>(1)).add(part.command());
    return parts.add(part);
  }

  /** No command of a block for several keys can take a lock. */
  private boolean waitsFor(Part earlier, Part later) {
    if (earlier.entry() == later.entry() || order == Order.KEY) return false;
    return order == Order.FULL
        || KeyCommands.canReleaseLock(later.command())
        || KeyCommands.canWrite(earlier.command()) != KeyCommands.canWrite(later.command());
  }

  List<Part> parts() {
    return parts;
  }

  List<Command> shareOf(Blob key) {
    return shares.get(key);
  }

  /** The keys of each stage. */
  List<List<Blob>> keys() {
    return List.copyOf(
        stageOfKey.keySet().stream()
            .collect(Collectors.groupingBy(stageOfKey::get, TreeMap::new, Collectors.toList()))
            .values());
  }
}
