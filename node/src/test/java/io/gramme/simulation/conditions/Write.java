package io.gramme.simulation.conditions;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import java.util.LinkedHashSet;
import java.util.Set;

/** One write or delete of a client, with all its attempts. */
final class Write {

  enum Kind {
    PLAIN,
    /** {@code If-Match} with the tag of the read. */
    SAME_TAG,
    /** The context of the read must be unchanged. */
    SAME_CONTEXT,
    /** {@code If-None-Match: *}. */
    NO_VALUE,
    /** {@code If-Match: *}. */
    ANY_VALUE,
    /** The same with siblings, beside a context that must cover all values. */
    COVERED
  }

  final String name;
  final Kind kind;

  /** A value has the name as its text. No other write has the same object. */
  final Payload payload;

  /** What the client has read and replaces; nothing unless it sends a tag or a context. */
  final Siblings read;

  final long beginMillis;

  /** The versions that have left a coordinator. Those of a plain delete may be incomplete. */
  final Set<Dot> dots = new LinkedHashSet<>();

  /** What replicas have reported to its rounds. */
  final Set<Dot> reported = new LinkedHashSet<>();

  /** Whether its client has been told that it has changed nothing. */
  boolean isRefused;

  /** When its client received the first success. */
  long endMillis = Long.MAX_VALUE;

  Write(String name, Kind kind, boolean deletes, Siblings read, long beginMillis) {
    this.name = name;
    this.kind = kind;
    this.payload = deletes ? new Tombstone() : Value.text(name);
    this.read = read;
    this.beginMillis = beginMillis;
  }

  boolean isConditional() {
    return kind != Kind.PLAIN;
  }

  boolean namesVersions() {
    return kind == Kind.SAME_TAG || kind == Kind.SAME_CONTEXT;
  }

  boolean isDelete() {
    return payload instanceof Tombstone;
  }

  boolean isRivalOf(Write other) {
    return other != this
        && namesVersions()
        && other.namesVersions()
        && read.hasSameVersionsAs(other.read);
  }

  @Override
  public String toString() {
    return "%s (%s%s)".formatted(name, kind, isDelete() ? ", a delete" : "");
  }
}
