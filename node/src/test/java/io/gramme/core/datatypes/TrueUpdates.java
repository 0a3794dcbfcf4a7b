package io.gramme.core.datatypes;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Floors;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.State;
import io.gramme.core.causality.StateNode;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The oracle: all updates of one key, with the exact set of updates that each one had seen and
 * removed. It determines the value without vectors and merges.
 */
public final class TrueUpdates {

  /**
   * One update. Paths name the key (an empty path), fields, elements and contents.
   *
   * @param past updates that the coordinating replica had seen
   * @param removed for each removed path, the updates that its client had read
   * @param puts texts by path
   * @param amount amount of the increment, or null
   * @param isOld whether it has the form of version 0.6.0
   */
  record Update(
      Dot dot,
      Set<Dot> past,
      HybridTime time,
      Map<List<String>, Set<Dot>> removed,
      Map<List<String>, String> puts,
      Long amount,
      boolean isOld) {}

  private static final Comparator<List<String>> BY_PATH =
      (one, other) -> Arrays.compare(one.toArray(String[]::new), other.toArray(String[]::new));

  /** The path of the only counter. */
  public static final List<String> COUNTER = List.of("visits_counter", "");

  /** The path of its field. */
  public static final List<String> COUNTER_FIELD = COUNTER.subList(0, 1);

  private static final List<String> REGISTER = List.of("name_register", "");

  private final Map<Dot, Update> updates = new HashMap<>();

  /**
   * Records an update that a replica has applied.
   *
   * @param version version that it created
   * @param past updates that the replica had seen
   * @param read updates that the client had read
   * @param isOld whether it has the form of version 0.6.0
   */
  public void add(
      Version version, RandomUpdate update, Set<Dot> past, Set<Dot> read, boolean isOld) {
    Map<List<String>, Set<Dot>> removed = new TreeMap<>(BY_PATH);
    for (List<String> path : update.removed) removed.put(path, read);
    // An assignment replaces the texts that its client has read, also if it is removed later.
    if (update.puts.containsKey(REGISTER)) removed.put(REGISTER, read);
    Update added =
        new Update(version.dot(), past, version.time(), removed, update.puts, update.amount, isOld);
    if (updates.put(added.dot(), added) != null)
      throw new AssertionError("the dot " + added.dot() + " names two updates");
  }

  /** The latest time of some updates. */
  HybridTime latest(Set<Dot> known) {
    return known.stream()
        .map(dot -> updates.get(dot).time())
        .reduce(HybridTime.ZERO, HybridTime::latest);
  }

  /** The value of a replica that knows these updates, by path, without {@link #COUNTER}. */
  public Map<List<String>, String> value(Set<Dot> known) {
    Map<List<String>, Update> latest = new HashMap<>();

    for (Dot dot : known) {
      Update update = updates.get(dot);
      for (List<String> path : update.puts().keySet()) {
        if (!isRemoved(dot, path, known)) latest.merge(path, update, TrueUpdates::later);
      }
    }
    Map<List<String>, String> value = new TreeMap<>(BY_PATH);
    latest.forEach((path, update) -> value.put(path, update.puts().get(path)));
    return value;
  }

  /**
   * What is wrong with a counter. It must be the sum of the increments that no known reset has
   * read.
   *
   * @param shown null if the counter does not exist
   */
  public Optional<String> wrongCount(String shown, Set<Dot> known) {
    Set<Dot> removed = new HashSet<>();
    known.forEach(dot -> removed.addAll(resetBy(dot)));
    Long sum = null;
    for (Dot dot : known) {
      Long amount = updates.get(dot).amount();
      if (amount != null && !removed.contains(countedWith(dot, known)))
        sum = sum == null ? amount : sum + amount;
    }
    return String.valueOf(sum).equals(String.valueOf(shown))
        ? Optional.empty()
        : Optional.of("the count " + shown + ", not " + sum);
  }

  /** Row "the reset of a counter": one writer's increments before format 6 go with the last. */
  private Dot countedWith(Dot increment, Set<Dot> known) {
    if (!updates.get(increment).isOld()) return increment;
    return known.stream()
        .filter(it -> it.writerId() == increment.writerId())
        .filter(it -> updates.get(it).isOld() && updates.get(it).amount() != null)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  private Set<Dot> resetBy(Dot dot) {
    Map<List<String>, Set<Dot>> removed = updates.get(dot).removed();
    return removed.getOrDefault(COUNTER_FIELD, removed.getOrDefault(List.of(), Set.of()));
  }

  /** What a map shows, in the form of {@link #value}. */
  public static Map<List<String>, String> shownBy(State map) {
    return shownBy(DataType.MAP, map);
  }

  /** What a set or a map shows, in the form of {@link #value}. */
  public static Map<List<String>, String> shownBy(DataType type, State state) {
    Map<List<String>, String> value = new TreeMap<>(BY_PATH);
    collect(List.of(), type, state.root(), value);
    Floors floors = state.floors().of(Blob.utf8(COUNTER.get(0)));
    StateNode totals = state.root().child(Blob.utf8(COUNTER.get(0))).child(StateNode.CONTENT);
    value.computeIfPresent(
        COUNTER, (path, none) -> WriterTotals.sum(totals.dots(), floors).toString());
    return value;
  }

  private static void collect(
      List<String> path, DataType type, StateNode node, Map<List<String>, String> value) {
    if (node.exists()) value.put(path, "");
    node.below()
        .forEach((name, child) -> {
          List<String> place = new ArrayList<>(path);
          place.add(name.text());
          if (type == DataType.MAP)
            collect(place, Field.parse(name).orElseThrow().type(), child, value);
          else if (child.exists()) value.put(place, contentOf(type, child));
        });
  }

  private static String contentOf(DataType type, StateNode content) {
    return type == DataType.REGISTER ? TimedText.latest(content.dots()).text() : "";
  }

  private static Update later(Update one, Update two) {
    Comparator<Update> order = Comparator.comparing(Update::time).thenComparing(Update::dot);
    return order.compare(one, two) > 0 ? one : two;
  }

  private boolean isRemoved(Dot dot, List<String> path, Set<Dot> known) {
    for (Dot it : known) {
      for (var removed : updates.get(it).removed().entrySet()) {
        List<String> place = removed.getKey();
        if (removed.getValue().contains(dot)
            && place.size() <= path.size()
            && path.subList(0, place.size()).equals(place)) return true;
      }
    }
    return false;
  }
}
