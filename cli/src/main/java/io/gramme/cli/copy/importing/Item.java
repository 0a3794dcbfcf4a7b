package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.records.Content;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.Key;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** One part of a {@link Source}. */
public sealed interface Item {

  /** The place in the source for messages, such as {@code line 7}; empty if the key names it. */
  String origin();

  /**
   * Properties of a type or bucket. They precede its keys.
   *
   * @param values all or some properties, as JSON values
   * @param own the names of those that a bucket does not inherit in the source
   */
  record Properties(String origin, Scope scope, Map<String, Object> values, Set<String> own)
      implements Item {
    public Properties(String origin, Scope scope, Map<String, Object> values) {
      this(origin, scope, values, values.keySet());
    }
  }

  /**
   * A key.
   *
   * @param content runs on any thread, and can throw {@link RejectedKeyException}
   * @param bytes the memory that the entry takes before its content is requested, about
   */
  record Entry(String origin, Key key, Supplier<Content> content, long bytes) implements Item {

    /** An entry whose content is in memory. */
    public static Entry of(String origin, Key key, Content content) {
      return new Entry(origin, key, () -> content, ContentSize.of(content));
    }
  }

  /** A part that cannot be imported. The import continues after it. */
  record Rejected(String origin, String reason) implements Item {}
}
