package io.gramme.storage.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A backward scan by forward scans, because the Java port of LevelDB cannot step back. It divides a
 * range by the first byte in which its keys differ, until the last part is small. The work before
 * the first entry therefore grows with the depth of the keys' trie, not with their number.
 */
record BackwardScan(Engine engine) {

  private static final int MAX_KEYS = 16;

  private record Range(byte[] from, byte[] to) {}

  void run(byte[] from, byte[] to, Engine.EntryVisitor visitor) {
    Deque<Range> parts = new ArrayDeque<>(List.of(new Range(from, to)));
    while (!parts.isEmpty()) {
      Range last = parts.removeLast();
      List<byte[]> keys = firstKeys(last, MAX_KEYS + 1);
      if (keys.size() > MAX_KEYS) parts.addAll(divided(keys.get(0), last.to()));
      else if (!visitBackward(keys, visitor)) return;
    }
  }

  /** Reads each value again, because several large ones would need too much memory. */
  private boolean visitBackward(List<byte[]> keys, Engine.EntryVisitor visitor) {
    for (int i = keys.size() - 1; i >= 0; i--) {
      Optional<byte[]> value = engine.get(keys.get(i));
      if (value.isPresent() && !visitor.visit(keys.get(i), value.get())) return false;
    }
    return true;
  }

  private List<Range> divided(byte[] first, byte[] to) {
    int length = sharedBytes(first, to) + 1;
    List<Range> parts = new ArrayList<>();
    for (Optional<byte[]> key = Optional.of(first); key.isPresent(); ) {
      byte[] from = key.get();
      key = nextWithOtherPrefix(from, length, to);
      parts.add(new Range(from, key.orElse(to)));
    }
    return parts;
  }

  /** The length of the prefix that all keys of a range share, by binary search. */
  private int sharedBytes(byte[] first, byte[] to) {
    int least = 0;
    for (int most = first.length; least < most; ) {
      int middle = (least + most + 1) / 2;
      if (nextWithOtherPrefix(first, middle, to).isEmpty()) least = middle;
      else most = middle - 1;
    }
    return least;
  }

  private Optional<byte[]> nextWithOtherPrefix(byte[] key, int length, byte[] to) {
    return boundAfter(key, length)
        .flatMap(from -> firstKeys(new Range(from, to), 1).stream().findFirst());
  }

  /** The lowest bytes above a key that lack its prefix of this length; empty if there are none. */
  private static Optional<byte[]> boundAfter(byte[] key, int length) {
    if (length > key.length) return Optional.of(Arrays.copyOf(key, key.length + 1));
    int end = length;
    while (end > 0 && key[end - 1] == (byte) 0xFF) end--;
    if (end == 0) return Optional.empty();
    byte[] bound = Arrays.copyOf(key, end);
    bound[end - 1]++;
    return Optional.of(bound);
  }

  private List<byte[]> firstKeys(Range range, int max) {
    List<byte[]> keys = new ArrayList<>();
    engine.scan(range.from(), range.to(), (key, value) -> keys.add(key) && keys.size() < max);
    return keys;
  }
}
