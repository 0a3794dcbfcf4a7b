package io.gramme.cli.backup;

import io.gramme.cli.copy.records.KeyText;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Key;
import io.gramme.core.model.PrintableText;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The keys whose values in backups a client of the ring does not read, because of its tombstones.
 *
 * @param keys their number
 * @param examples the first few
 */
record HiddenValues(long keys, List<Key> examples) {

  static final HiddenValues NONE = new HiddenValues(0, List.of());

  private static final int MAX_EXAMPLES = 3;

  /**
   * Whether a tombstone of the ring hides a value of the backups when replicas merge both. A later
   * value hides nothing: it is what a client has made of the key.
   *
   * @param restored versions with a value; in both, expired values are tombstones
   */
  static boolean hides(Siblings inRing, Siblings restored, Reconciliation rule) {
    if (inRing.isDeleted() && rule.merge(inRing, restored).isDeleted()) return true;
    return inRing.versions().stream()
        .filter(Version::isTombstone)
        .anyMatch(tombstone -> restored.values().anyMatch(tombstone::supersedes));
  }

  HiddenValues with(Key key) {
    return new HiddenValues(
        keys + 1, Stream.concat(examples.stream(), Stream.of(key)).limit(MAX_EXAMPLES).toList());
  }

  /** The finding as a part of a sentence. */
  String clause() {
    return "tombstones of the ring hide values of %d %s (%s%s)"
        .formatted(
            keys,
            keys == 1 ? "key" : "keys",
            examples.stream()
                .map(key -> PrintableText.of(new KeyText(key).arguments()))
                .collect(Collectors.joining(", ")),
            keys > examples.size() ? ", and others" : "");
  }
}
