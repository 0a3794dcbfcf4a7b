package io.gramme.api.metadata;

import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Value.Attribute;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An entry of metadata that the attribute of a header cannot store without loss. Its own attribute
 * has the percent-encoded parts, separated by slashes.
 *
 * @param parts as many as the kind has
 */
public record EscapedEntry(Kind kind, List<Blob> parts) {

  /** The kinds of entries. Records on disk contain their names. */
  public enum Kind {
    /** The media type and the charset. They take precedence over the value's content type. */
    TYPE("Escaped-Type", 2),
    /** The content encoding. */
    ENCODING("Escaped-Encoding", 1),
    /** The name and the value of user metadata. */
    META("Escaped-Meta", 2),
    /** The name of an index, and one term. */
    INDEX(Attributes.ESCAPED_INDEX, 2),
    /** The bucket, the key and the tag of a link. */
    LINK("Escaped-Link", 3);

    private static final List<Kind> ALL = List.of(values());

    private final String attributeName;
    private final int partCount;

    Kind(String attributeName, int partCount) {
      this.attributeName = attributeName;
      this.partCount = partCount;
    }

    /** The attribute of an entry of this kind. */
    Attribute attribute(Blob... parts) {
      return new Attribute(
          attributeName,
          Arrays.stream(parts).map(PercentCode::encode).collect(Collectors.joining("/")));
    }
  }

  public EscapedEntry {
    parts = List.copyOf(parts);
  }

  /** The entry in an attribute; empty for any other attribute. */
  public static Optional<EscapedEntry> of(Attribute attribute) {
    for (Kind kind : Kind.ALL) {
      if (!kind.attributeName.equals(attribute.name())) continue;
      List<Blob> parts =
          Arrays.stream(attribute.text().split("/", -1)).map(PercentCode::decode).toList();
      if (parts.size() == kind.partCount) return Optional.of(new EscapedEntry(kind, parts));
    }
    return Optional.empty();
  }

  /** An attribute as HTTP shows it. An escaped one remains if it is no valid header. */
  public static Attribute shown(Attribute stored) {
    return of(stored).flatMap(EscapedEntry::asHeader).orElse(stored);
  }

  private Optional<Attribute> asHeader() {
    if (kind != Kind.META && kind != Kind.INDEX) return Optional.empty();
    if (!HeaderSyntax.isToken(parts.get(0)) || !HeaderSyntax.isValue(parts.get(1)))
      return Optional.empty();
    String prefix = kind == Kind.META ? Attributes.META : Attributes.INDEX;
    return Optional.of(
        new Attribute(prefix + HeaderSyntax.text(parts.get(0)), HeaderSyntax.text(parts.get(1))));
  }
}
