package io.gramme.cli.keys;

import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.ObjectPath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The warnings about what a {@code put} has removed although no option asked for it. Only a second
 * read shows that: the write can have added a sibling, and the bucket can have a lifetime.
 *
 * @param before the traits before the write; empty if it replaces nothing, or if they are unknown
 */
record PutLosses(
    AdvisoryReads reads, ObjectPath key, ParsedArguments parsed, Optional<ValueTraits> before) {

  private static final int MAX_NAMED_ENTRIES = 20;

  /** Reads the key before the write. */
  static PutLosses beforeWrite(AdvisoryReads reads, ObjectPath key, ParsedArguments parsed) {
    boolean isNew = parsed.has(Revisions.IF_NONE_MATCH.name());
    boolean isOfReader =
        parsed.has(KeyCommands.CONTEXT)
            || parsed.has(Revisions.IF_MATCH.name())
            || parsed.has(Revisions.PRINT.name());
    boolean isSkipped = isNew || (AdvisoryReads.mayBeDenied(parsed) && !isOfReader);
    return new PutLosses(
        reads, key, parsed, isSkipped ? Optional.empty() : ValueTraits.read(reads, key));
  }

  /**
   * Returns the warnings after a successful write.
   *
   * @param contentType that of the write
   */
  List<String> warnings(String contentType) {
    ValueTraits sent =
        new ValueTraits(parsed.values(KeyCommands.INDEX), Set.of(contentType), false);
    if (before.isEmpty() || losses(before.get(), sent).isEmpty()) return List.of();
    return ValueTraits.read(reads, key).map(after -> losses(before.get(), after)).orElse(List.of());
  }

  private List<String> losses(ValueTraits old, ValueTraits now) {
    List<String> warnings = new ArrayList<>();
    List<String> dropped = dropped(old, now);
    if (!dropped.isEmpty())
      warnings.add(
          "put has removed index entries of %s. To keep them, repeat it with --index for each: %s"
              .formatted(key, named(dropped)));
    if (old.isExpiring() && !now.isExpiring() && !parsed.has(KeyCommands.EXPIRES_IN.name()))
      warnings.add(
          "%s had a TTL, and now never expires. To renew a lease, put needs --expires-in."
              .formatted(key));
    if (!old.contentTypes().containsAll(now.contentTypes())
        && !now.contentTypes().containsAll(old.contentTypes())
        && !parsed.has(KeyCommands.CONTENT_TYPE.name()))
      warnings.add(
          "put has changed the content type of %s from %s to %s. --content-type sets it."
              .formatted(
                  key,
                  String.join(", ", old.contentTypes()),
                  String.join(", ", now.contentTypes())));
    return warnings;
  }

  /** Other terms in an index that the command names are intended. */
  private List<String> dropped(ValueTraits old, ValueTraits now) {
    Set<String> given = IndexEntries.parse(parsed.values(KeyCommands.INDEX)).terms().keySet();
    Set<String> kept = new HashSet<>(now.entries());
    return old.entries().stream()
        .filter(entry -> !kept.contains(entry) && !given.contains(entry.split("=", 2)[0]))
        .toList();
  }

  private static String named(List<String> entries) {
    int more = entries.size() - MAX_NAMED_ENTRIES;
    return more <= 0
        ? String.join(", ", entries)
        : String.join(", ", entries.subList(0, MAX_NAMED_ENTRIES)) + ", and " + more + " more";
  }
}
