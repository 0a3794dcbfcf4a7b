package io.gramme.cli.copy.lines;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.api.metadata.ContentType;
import io.gramme.api.metadata.EscapedEntry;
import io.gramme.api.metadata.IndexEntry;
import io.gramme.api.metadata.LinkText;
import io.gramme.api.metadata.Metadata;
import io.gramme.core.codec.HeaderText;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The fields of a sibling that hold its metadata. They are those of HTTP's document of siblings.
 * What that document cannot show has the fields of Protocol Buffers: {@code charset}, {@code
 * usermeta}, and the {@code bucket} and {@code key} of a link.
 */
final class MetadataFields {

  private static final String CONTENT_TYPE = "content_type";
  private static final String CHARSET = "charset";
  private static final String ENCODING = "content_encoding";
  private static final String METADATA = "metadata";
  private static final String PAIRS = "usermeta";
  private static final String INDEXES = "indexes";
  private static final String LINKS = "links";
  private static final String BUCKET = "bucket";
  private static final String KEY = "key";
  private static final String VALUE = "value";
  private static final String URL = "url";
  private static final String TAG = "tag";
  private static final String TEXT = "text";
  private static final ContentType NO_TYPE = new ContentType(Blob.EMPTY, Blob.EMPTY);

  static final Set<String> NAMES =
      Set.of(CONTENT_TYPE, CHARSET, ENCODING, METADATA, PAIRS, INDEXES, LINKS);

  private MetadataFields() {}

  static void write(Value value, ObjectNode sibling, TextCode code) {
    sibling.put(CONTENT_TYPE, code.text(bytesOf(value.contentType())));
    if (value.attributes().isEmpty()) return;
    Metadata metadata = Metadata.of(value);
    if (metadata.encoding().size() > 0) sibling.put(ENCODING, code.text(metadata.encoding()));
    if (!metadata.userMetadata().isEmpty()) writePairs(metadata.userMetadata(), sibling, code);
    for (IndexEntry entry : metadata.indexes())
      sibling
          .withObjectProperty(INDEXES)
          .withArrayProperty(code.text(entry.index()))
          .add(code.text(entry.term()));
    for (Attribute attribute : value.attributes()) {
      if (attribute.name().equals(Attributes.LINK)) writeLink(attribute.text(), sibling, code);
      EscapedEntry.of(attribute).ifPresent(entry -> writeEscaped(entry, sibling, code));
    }
  }

  private static void writePairs(List<Metadata.Pair> pairs, ObjectNode sibling, TextCode code) {
    ObjectNode headers = sibling.objectNode();
    ArrayNode all = sibling.arrayNode();
    for (Metadata.Pair pair : pairs) {
      String name = code.text(pair.name());
      String text = code.text(pair.value());
      all.addObject().put(KEY, name).put(VALUE, text);
      if (name.startsWith(Attributes.META))
        headers.put(name.substring(Attributes.META.length()), text);
    }
    if (headers.size() == pairs.size()) sibling.set(METADATA, headers);
    else sibling.set(PAIRS, all);
  }

  private static void writeLink(String stored, ObjectNode sibling, TextCode code) {
    LinkText link = new LinkText(stored);
    ObjectNode shown = sibling.withArrayProperty(LINKS).addObject();
    if (linkText(link.path(), link.tag()).equals(stored))
      shown.put(URL, code.text(bytesOf(link.path()))).put(TAG, code.text(bytesOf(link.tag())));
    else shown.put(TEXT, code.text(bytesOf(stored)));
  }

  private static void writeEscaped(EscapedEntry entry, ObjectNode sibling, TextCode code) {
    List<String> parts = entry.parts().stream().map(code::text).toList();
    if (entry.kind() == EscapedEntry.Kind.TYPE)
      sibling.put(CONTENT_TYPE, parts.get(0)).put(CHARSET, parts.get(1));
    if (entry.kind() == EscapedEntry.Kind.LINK)
      sibling
          .withArrayProperty(LINKS)
          .addObject()
          .put(BUCKET, parts.get(0))
          .put(KEY, parts.get(1))
          .put(TAG, parts.get(2));
  }

  /**
   * Returns the value with the metadata of a sibling.
   *
   * @param defaultType the content type of a sibling that names none
   */
  static Value read(Part sibling, Blob data, String defaultType) {
    Blob type =
        sibling.has(CONTENT_TYPE) ? sibling.get(CONTENT_TYPE).bytes() : Blob.utf8(defaultType);
    boolean isSplit = sibling.has(CHARSET);
    Value value =
        new Metadata(
                isSplit ? new ContentType(type, sibling.get(CHARSET).bytes()) : NO_TYPE,
                sibling.get(ENCODING).bytesOrNone(),
                List.of(),
                readPairs(sibling),
                readIndexes(sibling.get(INDEXES)))
            .toValue(data);
    List<Attribute> attributes = new ArrayList<>(value.attributes());
    for (Part link : sibling.get(LINKS).elements()) attributes.addAll(readLink(link));
    return new Value(isSplit ? value.contentType() : textOf(type), attributes, data);
  }

  private static List<Metadata.Pair> readPairs(Part sibling) {
    List<Metadata.Pair> pairs = new ArrayList<>();
    for (Part header : sibling.get(METADATA).fields())
      pairs.add(
          new Metadata.Pair(sibling.code().bytes(Attributes.META + header.name()), header.bytes()));
    for (Part pair : sibling.get(PAIRS).elements())
      pairs.add(
          new Metadata.Pair(
              pair.withOnly(Set.of(KEY, VALUE)).get(KEY).bytes(), pair.get(VALUE).bytes()));
    return pairs;
  }

  private static List<IndexEntry> readIndexes(Part indexes) {
    List<IndexEntry> entries = new ArrayList<>();
    for (Part index : indexes.fields())
      for (Part term : index.elements()) {
        Blob text = term.node().isIntegralNumber() ? Blob.utf8(term.node().asText()) : term.bytes();
        IndexEntry entry = IndexEntry.of(index.code().bytes(index.name()), text);
        Optional<IndexEntry.Problem> problem = entry.problem();
        term.require(!problem.equals(Optional.of(IndexEntry.Problem.INVALID_TERM)), "an integer");
        if (problem.isPresent())
          throw new IllegalArgumentException(
              "the name of the index '%s' must end in _bin or _int"
                  .formatted(new Excerpt(index.name())));
        entries.add(entry);
      }
    return entries;
  }

  private static List<Attribute> readLink(Part link) {
    if (link.has(BUCKET)) {
      link.withOnly(Set.of(BUCKET, KEY, TAG));
      Metadata.Link named =
          new Metadata.Link(link.get(BUCKET).bytes(), link.get(KEY).bytes(), link.get(TAG).bytes());
      return new Metadata(NO_TYPE, Blob.EMPTY, List.of(named), List.of(), List.of())
          .toValue(Blob.EMPTY)
          .attributes();
    }
    link.withOnly(link.has(TEXT) ? Set.of(TEXT) : Set.of(URL, TAG));
    String text =
        link.has(TEXT)
            ? textOf(link.get(TEXT).bytes())
            : linkText(textOf(link.get(URL).bytes()), textOf(link.get(TAG).bytes()));
    link.require(LinkText.isValid(text), "a link to /buckets/BUCKET/keys/KEY with a tag");
    return List.of(new Attribute(Attributes.LINK, text));
  }

  private static String linkText(String path, String tag) {
    return "<" + path + ">; riaktag=\"" + tag + '"';
  }

  private static Blob bytesOf(String header) {
    return Blob.wrap(HeaderText.encode(header));
  }

  private static String textOf(Blob header) {
    return HeaderText.decode(header.bytes(), 0, header.size());
  }
}
