package io.gramme.api.metadata;

import io.gramme.api.metadata.EscapedEntry.Kind;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Stores each entry of metadata as HTTP does if that loses nothing, and escapes it otherwise. */
final class AttributeWriter {

  private final Metadata metadata;
  private final List<Attribute> attributes = new ArrayList<>();

  AttributeWriter(Metadata metadata) {
    this.metadata = metadata;
  }

  Value value(Blob data) {
    ContentType type = metadata.contentType();
    String header = type.header();
    if (!ContentType.of(header).equals(type))
      attributes.add(Kind.TYPE.attribute(type.type(), type.charset()));
    if (metadata.encoding().size() > 0) attributes.add(encoding(metadata.encoding()));
    for (Metadata.Pair pair : metadata.userMetadata()) attributes.add(meta(pair));
    if (!metadata.indexes().isEmpty()) addIndexes();
    for (Metadata.Link link : metadata.links()) attributes.add(link(link));
    return new Value(header, attributes, data);
  }

  private static Attribute encoding(Blob encoding) {
    return HeaderSyntax.isTrimmedValue(encoding)
        ? new Attribute(Attributes.ENCODING, HeaderSyntax.text(encoding))
        : Kind.ENCODING.attribute(encoding);
  }

  private static Attribute meta(Metadata.Pair pair) {
    String name = HeaderSyntax.text(pair.name());
    boolean isHeader = HeaderSyntax.isToken(pair.name()) && HeaderSyntax.isValue(pair.value());
    return isHeader && Attributes.isMeta(name)
        ? new Attribute(name, HeaderSyntax.text(pair.value()))
        : Kind.META.attribute(pair.name(), pair.value());
  }

  /** The terms of an index share one attribute, because clients limit the number of headers. */
  private void addIndexes() {
    Map<String, List<String>> plain = new LinkedHashMap<>();
    for (IndexEntry entry : metadata.indexes()) {
      String index = HeaderSyntax.text(entry.index());
      String term = HeaderSyntax.text(entry.term());
      if (HeaderSyntax.isToken(entry.index())
          && HeaderSyntax.isTrimmedValue(entry.term())
          && Attributes.terms(index, term).equals(List.of(term)))
        plain.computeIfAbsent(index, none -> new ArrayList<>()).add(term);
      else attributes.add(Kind.INDEX.attribute(entry.index(), entry.term()));
    }
    plain.forEach((index, terms) ->
        attributes.add(new Attribute(Attributes.INDEX + index, String.join(", ", terms))));
  }

  private static Attribute link(Metadata.Link link) {
    return link.bucket().size() > 0 && link.key().size() > 0
        ? new Attribute(Attributes.LINK, LinkText.of(link).text())
        : Kind.LINK.attribute(link.bucket(), link.key(), link.tag());
  }
}
