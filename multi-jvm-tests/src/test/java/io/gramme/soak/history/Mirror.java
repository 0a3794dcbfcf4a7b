package io.gramme.soak.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A consumer's copy of a bucket. Not thread-safe. */
public final class Mirror {

  private final Map<String, Content> contents = new HashMap<>();

  /** Replaces the whole copy. */
  public void apply(Entry.Beginning beginning) {
    contents.clear();
    contents.putAll(beginning.contents());
  }

  /**
   * Applies the events of a page. A lease counts as ended, because it lasts for seconds and the
   * event of its expiry arrives minutes later.
   */
  public void apply(Entry.Page page) {
    for (Event event : page.events())
      contents.put(event.key(), event.hasLease() ? Content.NONE : event.content());
  }

  public Content content(String key) {
    return contents.getOrDefault(key, Content.NONE);
  }

  /** The keys of {@code bucket} for which the copy has another content, sorted. */
  public List<String> differences(Map<String, Content> bucket) {
    return bucket.keySet().stream()
        .filter(key -> !content(key).equals(bucket.get(key)))
        .sorted()
        .toList();
  }
}
