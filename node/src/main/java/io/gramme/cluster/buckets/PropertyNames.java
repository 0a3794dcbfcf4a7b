package io.gramme.cluster.buckets;

import io.gramme.core.model.EditDistance;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The names of the properties that have an effect, and the names that people use in their place.
 */
final class PropertyNames {

  private static final List<String> REAL =
      Stream.of(
              List.of("n_val", "sync_on_write"),
              List.of(BucketProperties.DATA_TYPE, BucketProperties.PRECISION),
              BucketProperties.QUORUMS,
              BucketProperties.FLAGS,
              BucketProperties.OWN)
          .flatMap(List::stream)
          .filter(name -> !name.equals("rw"))
          .distinct()
          .toList();

  /** The words of other stores for the same things. */
  private static final Map<String, List<String>> SYNONYMS =
      Map.ofEntries(
          Map.entry("n_val", List.of("n", "replicas", "replication_factor")),
          Map.entry("allow_mult", List.of("siblings", "allow_siblings")),
          Map.entry("last_write_wins", List.of("lww")),
          Map.entry("r", List.of("r_val", "read_quorum")),
          Map.entry("w", List.of("w_val", "write_quorum")),
          Map.entry(BucketProperties.DATA_TYPE, List.of("type", "crdt")),
          Map.entry(BucketProperties.CONSISTENT, List.of("consistency", "linearizable")),
          Map.entry(BucketProperties.CHANGES, List.of("feed", "change_feed")),
          Map.entry(BucketProperties.PRECISION, List.of("precision")),
          Map.entry(BucketProperties.EXPIRES_IN, List.of("ttl", "expiry", "expiry_secs")));

  /** The real names by the letters of each name and synonym. */
  private static final Map<String, String> BY_LETTERS = byLetters();

  /** A similar name differs in at most one of this many letters. */
  private static final int LETTERS_PER_MISTAKE = 3;

  private PropertyNames() {}

  static boolean isReal(String name) {
    return REAL.contains(name)
        || name.equals(BucketProperties.EFFECTIVE_DATA_TYPE)
        || name.equals(BucketProperties.CONSENSUS)
        || name.equals(BucketProperties.PUT_ONCE)
        || name.equals(ChangeFeeds.TAG)
        || name.equals(BucketCatalog.RESTORE_MARK)
        || StoredIndexes.isSingle(name);
  }

  /** The real name that a client probably meant; empty if none is similar. */
  static Optional<String> nearest(String name) {
    String typed = letters(name);
    return BY_LETTERS.keySet().stream()
        .filter(real -> isSimilar(typed, real))
        .min(
            Comparator.<String>comparingInt(real -> EditDistance.between(typed, real))
                .thenComparing(Comparator.naturalOrder()))
        .map(BY_LETTERS::get);
  }

  private static boolean isSimilar(String typed, String real) {
    if (typed.length() > 2 * real.length()) return false;
    int longer = Math.max(typed.length(), real.length());
    return EditDistance.between(typed, real) * LETTERS_PER_MISTAKE <= longer
        || real.length() > LETTERS_PER_MISTAKE && isSwapped(typed, real);
  }

  /** Whether two names have the same letters in another order. */
  private static boolean isSwapped(String typed, String real) {
    return typed.chars().sorted().boxed().toList().equals(real.chars().sorted().boxed().toList());
  }

  /** A name without case, separators and the prefix of Gramme's own properties. */
  private static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[-_.\\s]", "").replaceFirst("^gramme", "");
  }

  private static Map<String, String> byLetters() {
    Map<String, String> names = new HashMap<>();
    REAL.forEach(real -> names.put(letters(real), real));
    SYNONYMS.forEach((real, words) -> words.forEach(word -> names.put(letters(word), real)));
    return Map.copyOf(names);
  }
}
