package io.gramme.soak.check;

import io.gramme.soak.check.Violation.Type;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.Entry.ConsistentRead;
import io.gramme.soak.history.Entry.ConsistentWrite;
import io.gramme.soak.history.Entry.Page;
import io.gramme.soak.history.Event;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The rules for the events of one feed. That of an ordinary key is a read that may be stale. Those
 * of a consistent key show only values that may be stored, and never go back.
 */
record EventRules(FeedHistory feed, Map<String, ConsistentHistory> consistentKeys) {

  Stream<Violation> violations() {
    List<Violation> violations = new ArrayList<>();
    Map<String, Version> latest = new HashMap<>();
    for (Entry.OfFeed entry : feed.entries())
      if (entry instanceof Page page)
        for (Event event : page.events()) of(page, event, latest).forEach(violations::add);
    return violations.stream()
        .map(it -> new Violation(it.type(), it.key(), "in a page, " + it.evidence()));
  }

  private Stream<Violation> of(Page page, Event event, Map<String, Version> latest) {
    if (feed.keys().containsKey(event.key()))
      return feed.keys().get(event.key()).ofEvent(page.exchange(), event.content()).limit(1);
    if (consistentKeys.containsKey(event.key()))
      return event.content().values().stream()
          .flatMap(value -> ofValue(consistentKeys.get(event.key()), value, latest));
    Key unknown = feed.feed().key(event.key());
    return Stream.of(new Violation(Type.NEVER_WRITTEN, unknown, "the bucket has no such key"));
  }

  /** The revision of a value is known if its write was acknowledged, or if a read returned it. */
  private static Stream<Violation> ofValue(
      ConsistentHistory history, String value, Map<String, Version> latest) {
    Key key = history.key();
    if (history.entries().stream().noneMatch(entry -> mayStore(entry, value)))
      return Stream.of(new Violation(Type.NEVER_WRITTEN, key, "no write has stored " + value));
    Version before = latest.getOrDefault(key.name(), Version.NONE);
    Version shown =
        history.entries().stream()
            .map(EventRules::version)
            .filter(version -> version.hasValue() && version.value().equals(value))
            .findFirst()
            .orElse(before);
    latest.put(key.name(), shown);
    if (shown.revision() >= before.revision()) return Stream.empty();
    return Stream.of(new Violation(Type.NOT_LINEARIZABLE, key, shown + " follows " + before));
  }

  private static boolean mayStore(Entry entry, String value) {
    return entry instanceof ConsistentWrite write
        && write.proposal().value().equals(value)
        && write.exchange().outcome().mayHaveEffect();
  }

  private static Version version(Entry entry) {
    if (entry instanceof ConsistentWrite write) return write.version();
    return entry instanceof ConsistentRead read ? read.version() : Version.NONE;
  }
}
