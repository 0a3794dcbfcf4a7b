package io.gramme.api.metadata;

import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * All that a client stores beside the bytes of a value. Each part can contain any bytes.
 *
 * <p>{@link #of} returns what {@link #toValue} has stored. Only the order of the index entries can
 * differ.
 *
 * @param encoding the content encoding; empty for none
 * @param userMetadata names and values, in the client's order
 * @param indexes index entries without a {@linkplain IndexEntry#problem problem}
 */
public record Metadata(
    ContentType contentType,
    Blob encoding,
    List<Link> links,
    List<Pair> userMetadata,
    List<IndexEntry> indexes) {

  /** A tagged reference to a key. */
  public record Link(Blob bucket, Blob key, Blob tag) {}

  /** One entry of user metadata. For a header, the name includes Riak's prefix. */
  public record Pair(Blob name, Blob value) {}

  public Metadata {
    links = List.copyOf(links);
    userMetadata = List.copyOf(userMetadata);
    indexes = List.copyOf(indexes);
  }

  /** The metadata of a value from any port. */
  public static Metadata of(Value value) {
    return new AttributeReader(value).metadata();
  }

  /**
   * Attributes as HTTP shows them. All terms of an index share one, because some clients read only
   * one header of each name. It has the position of the first, so headers keep their order.
   */
  public static List<Attribute> shown(List<Attribute> stored) {
    if (stored.isEmpty()) return stored;
    List<Attribute> shown = new ArrayList<>(stored.size());
    Map<String, Integer> positions = new HashMap<>();
    Map<Integer, StringJoiner> terms = new HashMap<>();
    for (Attribute each : stored) {
      Attribute attribute = EscapedEntry.shown(each);
      if (!attribute.name().startsWith(Attributes.INDEX)) {
        shown.add(attribute);
        continue;
      }
      int position = positions.computeIfAbsent(attribute.name(), first -> shown.size());
      if (position == shown.size()) shown.add(attribute);
      StringJoiner joined = terms.computeIfAbsent(position, first -> new StringJoiner(", "));
      // A separator at the end of a header would become a part of the term before it.
      if (!attribute.text().isEmpty()) joined.add(attribute.text());
    }
    terms.forEach(
        (at, joined) -> shown.set(at, new Attribute(shown.get(at).name(), joined.toString())));
    return shown;
  }

  /** The number of headers in which HTTP shows the user metadata and index entries of a value. */
  public static long headerCount(Value value) {
    return shown(value.attributes()).stream()
        .map(Attribute::name)
        .filter(name -> Attributes.isMeta(name) || name.startsWith(Attributes.INDEX))
        .count();
  }

  /** A value with these metadata. */
  public Value toValue(Blob data) {
    return new AttributeWriter(this).value(data);
  }
}
