package io.gramme.cli.copy.importing;

import io.gramme.api.metadata.ContentType;
import io.gramme.api.metadata.IndexEntry;
import io.gramme.api.metadata.Metadata;
import io.gramme.cli.copy.records.Content;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares what clients read of a key. Times, and the order of siblings and of attributes, do not
 * count.
 */
final class ContentDifference {

  /** A value without the order and the form of its attributes. */
  private record ReadValue(
      Blob data,
      Expiry expiry,
      ContentType type,
      Blob encoding,
      Set<Metadata.Link> links,
      Set<Metadata.Pair> userMetadata,
      Set<IndexEntry> indexes) {

    static ReadValue of(Value value) {
      Metadata metadata = Metadata.of(value);
      return new ReadValue(
          value.data(),
          value.expiry(),
          metadata.contentType(),
          metadata.encoding(),
          Set.copyOf(metadata.links()),
          Set.copyOf(metadata.userMetadata()),
          Set.copyOf(metadata.indexes()));
    }
  }

  private ContentDifference() {}

  static boolean isEqual(Content source, Content here) {
    return stateOf(source).equals(stateOf(here))
        && hasEqualSiblings(source.siblings(), here.siblings());
  }

  /** Names the first part in which two keys differ that both exist. */
  static String describe(Content source, Content here) {
    if (!source.stateExpiry().equals(here.stateExpiry())) return "the expiry differs";
    if (!stateOf(source).equals(stateOf(here)))
      return "the " + source.dataType().or(here::dataType).orElseThrow().text() + " differs";
    if (source.siblings().size() != here.siblings().size())
      return "the number of siblings is %d in the source, and %d in this ring"
          .formatted(source.siblings().size(), here.siblings().size());
    if (source.siblings().size() == 1
        && source.siblings().get(0).payload() instanceof Value theirs
        && here.siblings().get(0).payload() instanceof Value ours) return describe(theirs, ours);
    return "the siblings differ";
  }

  private static String describe(Value source, Value here) {
    if (!source.data().equals(here.data())) return "the value differs";
    if (!source.contentType().equals(here.contentType())) return "the content type differs";
    if (!source.expiry().equals(here.expiry())) return "the expiry differs";
    return "the metadata, links or index entries differ";
  }

  /**
   * Whether the source has an element, a field or a flag that the key here lacks. If a client has
   * removed it, a copy would restore it.
   */
  static boolean hasMore(Content source, Content here) {
    if (!(stateOf(source) instanceof Content.Typed theirs))
      return source.dataType().isPresent() && here.dataType().isEmpty();
    return !(stateOf(here) instanceof Content.Typed ours) || hasMore(theirs.value(), ours.value());
  }

  private static boolean hasMore(DataValue source, DataValue here) {
    if (source instanceof DataValue.Elements theirs && here instanceof DataValue.Elements ours)
      return !new HashSet<>(ours.values()).containsAll(theirs.values());
    if (source instanceof DataValue.Flag theirs && here instanceof DataValue.Flag ours)
      return theirs.value() && !ours.value();
    if (source instanceof DataValue.Fields theirs && here instanceof DataValue.Fields ours)
      return theirs.values().entrySet().stream()
          .anyMatch(each ->
              !ours.values().containsKey(each.getKey())
                  || hasMore(each.getValue(), ours.values().get(each.getKey())));
    return false;
  }

  private static Content stateOf(Content content) {
    if (content instanceof Content.Mixed mixed) return mixed.counter();
    return content instanceof Content.Values ? Content.ABSENT : content;
  }

  private static boolean hasEqualSiblings(
      List<Content.Sibling> source, List<Content.Sibling> here) {
    if (source.size() != here.size()) return false;
    if (source.size() == 1 && source.get(0).payload().equals(here.get(0).payload())) return true;
    return asRead(source).equals(asRead(here));
  }

  /** The values, each with the number of its occurrences. */
  private static Map<ReadValue, Integer> asRead(List<Content.Sibling> siblings) {
    Map<ReadValue, Integer> counts = new HashMap<>();
    for (Content.Sibling each : siblings)
      if (each.payload() instanceof Value value) counts.merge(ReadValue.of(value), 1, Integer::sum);
    return counts;
  }
}
