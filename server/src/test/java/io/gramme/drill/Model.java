package io.gramme.drill;

import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What a ring or a backup must contain: the states of its keys, and its buckets' properties. */
final class Model {

  static final String INDEXES = "gramme_indexes";

  private static final Map<String, String> DEFAULTS =
      Map.of(
          "n_val",
          "3",
          "r",
          "quorum",
          "w",
          "quorum",
          "pw",
          "0",
          "gramme_durability",
          "sync",
          "gramme_changes",
          "false",
          INDEXES,
          "{}");

  private final List<Bucket> buckets;
  private final Map<Key, Permitted> keys = new HashMap<>();
  private final Map<Bucket, Map<String, String>> properties = new EnumMap<>(Bucket.class);
  private final Map<Key, Integer> changes = new HashMap<>();

  /** The number of the last change after which a key can have had no value. */
  private final Map<Key, Integer> deletes = new HashMap<>();

  /** What an audit has seen of states with hidden siblings. */
  private final Map<Siblings, Set<String>> winners = new HashMap<>();

  private record Siblings(Key key, Set<String> texts) {}

  /** The model of a new ring. */
  Model(List<Bucket> buckets) {
    this.buckets = buckets;
    buckets.forEach(this::resetProperties);
  }

  Model copy() {
    Model copy = new Model(buckets);
    copy.keys.putAll(keys);
    copy.changes.putAll(changes);
    copy.deletes.putAll(deletes);
    copy.winners.putAll(winners);
    buckets.forEach(bucket -> copy.properties.get(bucket).putAll(properties(bucket)));
    return copy;
  }

  List<Bucket> buckets() {
    return buckets;
  }

  List<Key> keys() {
    return buckets.stream().flatMap(bucket -> bucket.keys().stream()).toList();
  }

  /** The states of a key, with the siblings that its bucket hides. */
  Permitted stored(Key key) {
    return keys.getOrDefault(key, Permitted.ABSENT);
  }

  /** What a read may return. */
  Permitted visible(Key key) {
    return shown(key, stored(key));
  }

  /** What a read may return of these states. */
  Permitted shown(Key key, Permitted stored) {
    if (!hidesSiblings(key.bucket())) return stored;
    return stored.map(state -> winners.getOrDefault(new Siblings(key, state), state)).winners();
  }

  /** The states of a key that read as a copied one. No copy writes them, so they hide siblings. */
  Permitted equalTo(Key key, Permitted copied) {
    return stored(key)
        .filter(it -> shown(key, Permitted.of(it)).states().containsAll(copied.states()));
  }

  void put(Key key, Permitted permitted) {
    keys.put(key, permitted);
    changes.merge(key, 1, Integer::sum);
    if (permitted.mayBeAbsent()) deletes.put(key, changesOf(key));
  }

  /** Permits further states, after a request with an unknown outcome. */
  void permit(Key key, Permitted further) {
    put(key, stored(key).or(further));
  }

  /** Keeps the states that explain what the settled ring has shown. */
  void narrow(Key key, Set<String> seen) {
    keys.put(key, stored(key).filter(it -> shown(key, Permitted.of(it)).states().contains(seen)));
    if (!hidesSiblings(key.bucket())) return;
    for (Set<String> state : stored(key).states())
      if (state.size() > 1) winners.put(new Siblings(key, state), seen);
  }

  /** Whether a step has changed a key since this copy was made. */
  boolean hasChanged(Key key, Model earlier) {
    return changesOf(key) != earlier.changesOf(key);
  }

  int changesOf(Key key) {
    return changes.getOrDefault(key, 0);
  }

  boolean mayBeDeletedSince(Key key, Model earlier) {
    return deletes.getOrDefault(key, 0) > earlier.changesOf(key);
  }

  boolean mayBeEmpty(Bucket bucket) {
    return bucket.keys().stream().allMatch(key -> stored(key).mayBeAbsent());
  }

  boolean isEmpty(Bucket bucket) {
    return bucket.keys().stream().allMatch(key -> stored(key).isAbsent());
  }

  Map<String, String> properties(Bucket bucket) {
    return Collections.unmodifiableMap(properties.get(bucket));
  }

  boolean has(Bucket bucket, String property, String value) {
    return value.equals(properties.get(bucket).get(property));
  }

  /** Without {@code allow_mult}, the last write wins. The others can stay as hidden siblings. */
  void set(Bucket bucket, String property, String value) {
    properties.get(bucket).put(property, value);
    if (hidesSiblings(bucket))
      bucket.keys().forEach(key -> keys.put(key, stored(key).or(visible(key))));
    else forgetWinners(bucket);
  }

  void resetProperties(Bucket bucket) {
    properties.put(bucket, new TreeMap<>(DEFAULTS));
    if (bucket == Bucket.CARTS) properties.get(bucket).put("allow_mult", "true");
    forgetWinners(bucket);
  }

  /** An import can now write the same siblings with other times. */
  private void forgetWinners(Bucket bucket) {
    winners.keySet().removeIf(it -> it.key().bucket() == bucket);
  }

  int replicas(Bucket bucket) {
    return Integer.parseInt(properties.get(bucket).get("n_val"));
  }

  boolean keepsSiblings(Bucket bucket) {
    return has(bucket, "allow_mult", "true");
  }

  boolean hidesSiblings(Bucket bucket) {
    return bucket.form == Bucket.Form.VALUES && !keepsSiblings(bucket);
  }
}
