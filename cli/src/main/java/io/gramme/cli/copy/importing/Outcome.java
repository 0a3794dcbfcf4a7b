package io.gramme.cli.copy.importing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.copy.records.KeyText;
import io.gramme.cli.session.NodeSession;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Key;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What has happened to one item of a source.
 *
 * @param origin its place in the source, or empty
 * @param key empty if the item has no valid key
 * @param reason the cause of a {@linkplain Kind#isProblem problem}, or the content that a dry run
 *     shows; else empty
 */
public record Outcome(String origin, Optional<Key> key, Kind kind, String reason) {

  /** The kinds, in the order of the report. */
  public enum Kind {
    COPIED("copied"),
    CONCURRENT("copied beside writes of clients"),
    DELETED("deleted, because the source no longer has them"),
    EQUAL("equal"),
    PRESENT("kept with another value"),
    ABSENT("deleted or expired in the source"),
    KEPT("kept, which only clients of this ring have"),
    MISSING("only in the source"),
    EXTRA("only in this ring"),
    DIFFERENT("different"),
    REJECTED("rejected");

    private final String words;

    Kind(String words) {
      this.words = words;
    }

    /** The kind of a key that now agrees with the source. */
    static Kind of(boolean wasEqual, boolean isAbsent) {
      if (isAbsent) return wasEqual ? ABSENT : DELETED;
      return wasEqual ? EQUAL : COPIED;
    }

    /** The words after the number of keys. */
    String words() {
      return words;
    }

    /** The name in JSON. */
    String field() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the command names the key, and returns 1. */
    public boolean isProblem() {
      return compareTo(MISSING) >= 0;
    }
  }

  static Outcome of(Item.Entry entry, Kind kind, String reason) {
    return new Outcome(entry.origin(), Optional.of(entry.key()), kind, reason);
  }

  static Outcome of(Item.Rejected item) {
    return new Outcome(item.origin(), Optional.empty(), Kind.REJECTED, item.reason());
  }

  /** The problem as one line, with the key as {@code get} and {@code put} take it. */
  public String line() {
    return line(key.map(it -> new KeyText(it).arguments()));
  }

  /** The line of a comparison. Programs read it, so the key is always {@code TYPE/BUCKET/KEY}. */
  String difference() {
    return line(key.map(it -> it.bucket().type() + "/" + new KeyText(it).path()));
  }

  private String line(Optional<String> name) {
    return Stream.of(origin, name.orElse(""), reason)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(": "));
  }

  /** The problem as JSON. Names are percent-encoded, which keeps every byte. */
  public ObjectNode document() {
    ObjectNode tree = NodeSession.document();
    if (!origin.isEmpty()) tree.put("origin", origin);
    key.ifPresent(it ->
        tree.put("type", it.bucket().type())
            .put("bucket", PercentCode.encode(it.bucket().name()))
            .put("key", PercentCode.encode(it.name())));
    return tree.put("reason", reason);
  }
}
