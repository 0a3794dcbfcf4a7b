package io.gramme.pb.key;

import static io.gramme.pb.field.Bytes.blob;

import io.gramme.api.keys.KeyRules;
import io.gramme.api.limits.Limits;
import io.gramme.api.metadata.ContentType;
import io.gramme.api.metadata.IndexEntry;
import io.gramme.api.metadata.Metadata;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.pb.field.RejectedException;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.Link;
import io.gramme.pb.wire.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The content of a put. Its {@code vtag} and {@code last_mod} have no effect. */
public record SentContent(Content content, Limits limits) {

  /** The number of headers that a request may have. Clients of HTTP limit those of a response. */
  private static final int MAX_HEADERS = 1024;

  /** The stored size of the smallest entry: a term of one byte, and its separator. */
  private static final int MIN_ENTRY_BYTES = 3;

  /** The value to store under a key. */
  Value valueOf(Key key) throws RejectedException {
    if (!content.hasValue())
      throw new RejectedException("Message decoding error: the put has no content with a value");
    if (content.getValue().size() > limits.maxValueBytes())
      throw new RejectedException(KeyRules.valueTooLarge(limits));
    int entries = content.getLinksCount() + content.getUsermetaCount() + content.getIndexesCount();
    if (entries > limits.maxMetadataBytes() / MIN_ENTRY_BYTES)
      throw new RejectedException(KeyRules.metadataTooLarge(limits));
    Value value = metadataOf(content).toValue(blob(content.getValue()));
    if (!KeyRules.metadataFits(value, limits))
      throw new RejectedException(KeyRules.metadataTooLarge(limits));
    if (entries > MAX_HEADERS && Metadata.headerCount(value) > MAX_HEADERS)
      throw new RejectedException(
          "a value has at most " + MAX_HEADERS + " entries of user metadata and names of indexes");
    Optional<String> entriesProblem = KeyRules.entriesProblem(key, value);
    if (entriesProblem.isPresent()) throw new RejectedException(entriesProblem.get());
    return value;
  }

  /** The metadata of a content, without limits. */
  public static Metadata metadataOf(Content content) throws RejectedException {
    List<Metadata.Link> links = new ArrayList<>();
    for (Link link : content.getLinksList())
      links.add(
          new Metadata.Link(blob(link.getBucket()), blob(link.getKey()), blob(link.getTag())));
    List<Metadata.Pair> userMetadata = new ArrayList<>();
    for (Pair pair : content.getUsermetaList())
      userMetadata.add(new Metadata.Pair(blob(pair.getKey()), blob(pair.getValue())));
    List<IndexEntry> indexes = new ArrayList<>();
    for (Pair pair : content.getIndexesList()) indexes.add(indexEntry(pair));
    return new Metadata(
        new ContentType(blob(content.getContentType()), blob(content.getCharset())),
        blob(content.getContentEncoding()),
        links,
        userMetadata,
        indexes);
  }

  private static IndexEntry indexEntry(Pair pair) throws RejectedException {
    IndexEntry entry = IndexEntry.of(blob(pair.getKey()), blob(pair.getValue()));
    Optional<IndexEntry.Problem> problem = entry.problem();
    if (problem.isEmpty()) return entry;
    String reason =
        switch (problem.get()) {
          case UNKNOWN_TYPE -> "unknown_field_type";
          case INVALID_TERM -> "field_parsing_failed";
        };
    Excerpt name = new Excerpt(entry.index().text());
    throw new RejectedException("{precommit_fail,[{" + reason + ",<<\"" + name + "\">>}]}");
  }
}
