package io.gramme.cli.copy.mirror;

import io.gramme.core.model.Key;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** The room of a round for the names of keys. Its last pages can exceed it. Thread-safe. */
final class NameBudget {

  static final int MAX_NAMES = 50_000;

  private static final long MAX_BYTES = 16 << 20;

  private final AtomicLong names;
  private final AtomicLong bytes = new AtomicLong(MAX_BYTES);

  NameBudget(int names) {
    this.names = new AtomicLong(names);
  }

  void spend(List<Key> keys) {
    names.addAndGet(-keys.size());
    bytes.addAndGet(-keys.stream().mapToLong(key -> key.name().size()).sum());
  }

  /** The number of further names that fit, also if each has the greatest length. */
  int room() {
    return (int) Math.max(0, Math.min(names.get(), bytes.get() / Key.MAX_NAME_BYTES));
  }
}
