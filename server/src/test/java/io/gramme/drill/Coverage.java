package io.gramme.drill;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The ordered pairs of kinds that have passed their audits. Thread-safe. */
final class Coverage {

  /** Two kinds, of which the second follows the first at the same site. */
  record Pair(Kind first, Kind second) {
    @Override
    public String toString() {
      return first + " " + second;
    }
  }

  static final List<Pair> POSSIBLE =
      Stream.of(Kind.values())
          .flatMap(first -> Stream.of(Kind.values()).map(second -> new Pair(first, second)))
          .filter(pair -> pair.second().canFollow(pair.first()))
          .toList();

  private final Set<Pair> open = new LinkedHashSet<>(POSSIBLE);

  /** Adds the pairs of a file, if it exists. */
  synchronized void load(Path file) {
    if (Files.notExists(file)) return;
    Set<String> lines = Set.copyOf(Folders.read(file));
    open.removeIf(pair -> lines.contains(pair.toString()));
  }

  synchronized void save(Path file) {
    Folders.write(
        file, POSSIBLE.stream().filter(it -> !open.contains(it)).map(Pair::toString).toList());
  }

  synchronized void add(Pair pair) {
    open.remove(pair);
  }

  synchronized boolean isOpen(Kind first, Kind second) {
    return open.contains(new Pair(first, second));
  }

  synchronized boolean isComplete() {
    return open.isEmpty();
  }

  @Override
  public synchronized String toString() {
    int covered = POSSIBLE.size() - open.size();
    return "%d of %d possible pairs (%d %%)"
        .formatted(covered, POSSIBLE.size(), 100 * covered / POSSIBLE.size());
  }
}
