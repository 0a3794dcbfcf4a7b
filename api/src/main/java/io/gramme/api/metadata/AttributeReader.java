package io.gramme.api.metadata;

import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import java.util.ArrayList;
import java.util.List;

/** Collects the metadata in the attributes of one value. It ignores those of later versions. */
final class AttributeReader {

  private final Value value;
  private final List<Metadata.Link> links = new ArrayList<>();
  private final List<Metadata.Pair> userMetadata = new ArrayList<>();
  private final List<IndexEntry> indexes = new ArrayList<>();
  private ContentType contentType;
  private Blob encoding = Blob.EMPTY;

  AttributeReader(Value value) {
    this.value = value;
    this.contentType = ContentType.of(value.contentType());
  }

  Metadata metadata() {
    for (Attribute attribute : value.attributes()) add(attribute);
    return new Metadata(contentType, encoding, links, userMetadata, indexes);
  }

  private void add(Attribute attribute) {
    String name = attribute.name();
    String text = attribute.text();
    if (Attributes.isMeta(name))
      userMetadata.add(new Metadata.Pair(HeaderSyntax.bytes(name), HeaderSyntax.bytes(text)));
    else if (name.startsWith(Attributes.INDEX))
      addTerms(name.substring(Attributes.INDEX.length()), text);
    else if (name.equals(Attributes.LINK)) links.add(new LinkText(text).toLink());
    else if (name.equals(Attributes.ENCODING)) addEncoding(text);
    else EscapedEntry.of(attribute).ifPresent(this::add);
  }

  /** HTTP accepts spaces around an integer. */
  private void addTerms(String index, String text) {
    Blob name = HeaderSyntax.bytes(index);
    for (String term : Attributes.terms(index, text))
      indexes.add(
          new IndexEntry(
              name, HeaderSyntax.bytes(Attributes.hasIntegers(index) ? term.strip() : term)));
  }

  /** Several headers are one list. */
  private void addEncoding(String text) {
    encoding =
        HeaderSyntax.bytes(encoding.size() == 0 ? text : HeaderSyntax.text(encoding) + ", " + text);
  }

  private void add(EscapedEntry entry) {
    List<Blob> parts = entry.parts();
    switch (entry.kind()) {
      case TYPE -> contentType = new ContentType(parts.get(0), parts.get(1));
      case ENCODING -> encoding = parts.get(0);
      case META -> userMetadata.add(new Metadata.Pair(parts.get(0), parts.get(1)));
      case INDEX -> indexes.add(new IndexEntry(parts.get(0), parts.get(1)));
      case LINK -> links.add(new Metadata.Link(parts.get(0), parts.get(1), parts.get(2)));
    }
  }
}
