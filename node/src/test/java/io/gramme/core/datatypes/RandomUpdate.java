package io.gramme.core.datatypes;

import io.gramme.core.datatypes.Operation.Assign;
import io.gramme.core.datatypes.Operation.Increment;
import io.gramme.core.datatypes.Operation.SetFlag;
import io.gramme.core.datatypes.Operation.UpdateMap;
import io.gramme.core.datatypes.Operation.UpdateSet;
import io.gramme.core.model.Blob;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A random update of a map with a set, a flag, a register, a counter and a nested map: the
 * operation, and what the oracle expects of it.
 */
public final class RandomUpdate {

  final List<List<String>> removed = new ArrayList<>();
  final Map<List<String>, String> puts = new HashMap<>();
  final Operation operation;
  Long amount;

  private final RandomGenerator random;

  public RandomUpdate(RandomGenerator random) {
    this(random, () -> "text " + random.nextInt(3));
  }

  /**
   * @param text supplies the text, if the update assigns the register
   */
  public RandomUpdate(RandomGenerator random, Supplier<String> text) {
    this.random = random;
    SortedMap<Field, Operation> updated = new TreeMap<>();
    SortedSet<Field> removedFields = new TreeSet<>();
    if (isChosen()) updated.put(field("tags_set"), set(List.of("tags_set"), "x", "y"));
    if (isChosen()) updated.put(field("paid_flag"), flag());
    if (isChosen()) updated.put(field("name_register"), register(text.get()));
    if (isChosen()) updated.put(field("visits_counter"), counter());
    if (isChosen()) updated.put(field("home_map"), nested());
    for (String name : List.of("tags_set", "visits_counter", "name_register", "home_map")) {
      if (random.nextInt(12) == 0) remove(List.of(name), removedFields);
    }
    puts.put(List.of(), "");
    updated.keySet().forEach(field -> puts.put(List.of(field.text().text()), ""));
    operation = new UpdateMap(updated, removedFields);
  }

  private RandomUpdate(Operation operation, List<String> removedPath) {
    this.random = new Random(0);
    this.operation = operation;
    removed.add(removedPath);
  }

  private RandomUpdate(RandomGenerator random, String... elements) {
    this.random = random;
    puts.put(List.of(), "");
    operation = set(List.of(), elements);
  }

  /** A random update of a key that is a set. */
  public static RandomUpdate ofSet(RandomGenerator random) {
    return new RandomUpdate(random, "x", "y", "z");
  }

  /** The delete of the key. */
  public static RandomUpdate delete() {
    return new RandomUpdate(new Operation.Delete(), List.of());
  }

  public Operation operation() {
    return operation;
  }

  /** The texts that the update puts, by path. */
  public Map<List<String>, String> puts() {
    return puts;
  }

  /** Whether the update removes a path or a node above it. */
  public boolean removes(List<String> path) {
    return removed.contains(path) || isBelowRemoved(path);
  }

  /** Whether the update removes a node above a path. */
  boolean isBelowRemoved(List<String> path) {
    return removed.stream()
        .anyMatch(it -> it.size() < path.size() && it.equals(path.subList(0, it.size())));
  }

  private boolean isChosen() {
    return random.nextInt(3) == 0;
  }

  private Operation set(List<String> path, String... elements) {
    SortedSet<Blob> added = new TreeSet<>();
    SortedSet<Blob> removedElements = new TreeSet<>();
    for (String element : elements) {
      List<String> place = below(path, element);
      if (random.nextInt(3) == 0) {
        removed.add(place);
        removedElements.add(Blob.utf8(element));
      }
      if (random.nextInt(2) == 0) {
        puts.put(place, "");
        added.add(Blob.utf8(element));
      }
    }
    return new UpdateSet(added, removedElements);
  }

  private Operation flag() {
    boolean isEnabled = random.nextBoolean();
    if (isEnabled) puts.put(List.of("paid_flag", ""), "");
    else removed.add(List.of("paid_flag", ""));
    return new SetFlag(isEnabled);
  }

  private Operation register(String text) {
    puts.put(List.of("name_register", ""), text);
    return new Assign(Blob.utf8(text));
  }

  private Operation counter() {
    amount = random.nextLong(-3, 6);
    return new Increment(amount);
  }

  private Operation nested() {
    SortedSet<Field> removedFields = new TreeSet<>();
    if (random.nextInt(4) == 0) remove(List.of("home_map", "tags_set"), removedFields);
    SortedMap<Field, Operation> updated = new TreeMap<>();
    if (random.nextBoolean()) {
      List<String> path = List.of("home_map", "tags_set");
      updated.put(field("tags_set"), set(path, "x"));
      puts.put(path, "");
    }
    return new UpdateMap(updated, removedFields);
  }

  private void remove(List<String> path, SortedSet<Field> fields) {
    removed.add(path);
    fields.add(field(path.get(path.size() - 1)));
  }

  private static List<String> below(List<String> path, String name) {
    List<String> place = new ArrayList<>(path);
    place.add(name);
    return List.copyOf(place);
  }

  private static Field field(String text) {
    return Field.parse(Blob.utf8(text)).orElseThrow();
  }

  /** An update without an effect. */
  public static RandomUpdate none() {
    var none = new RandomUpdate(new UpdateMap(new TreeMap<>(), new TreeSet<>()), List.of());
    none.removed.clear();
    return none;
  }
}
