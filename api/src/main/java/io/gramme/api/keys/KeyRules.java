package io.gramme.api.keys;

import io.gramme.api.limits.Limits;
import io.gramme.core.causality.Tag;
import io.gramme.core.index.RecordTerms;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import io.gramme.core.quorum.Quorum;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The limits of names, values and metadata, with the sentences for a client that exceeds them. */
public final class KeyRules {

  private KeyRules() {}

  /** The name of a key that a client leaves to the node. It consists of letters and digits. */
  public static Blob newName() {
    return Blob.utf8(Tag.random().text());
  }

  /** The sentence for the name of a key that is too long. */
  public static Optional<String> keyProblem(Blob name) {
    return name.size() <= Key.MAX_NAME_BYTES
        ? Optional.empty()
        : Optional.of("a key has at most " + Key.MAX_NAME_BYTES + " bytes");
  }

  /** The sentence for the name of a bucket that is too long. */
  public static Optional<String> bucketProblem(Blob name) {
    return name.size() <= Bucket.MAX_NAME_BYTES
        ? Optional.empty()
        : Optional.of("a bucket's name has at most " + Bucket.MAX_NAME_BYTES + " bytes");
  }

  /** Riak's sentence for an index name without {@code _bin} or {@code _int}. */
  public static String unknownIndexType(String index) {
    return "Unknown field type for field: '" + new Excerpt(index) + "'.";
  }

  /** Riak's sentence for a term of an {@code _int} index that is no integer. */
  public static String invalidTerm(String index, String term) {
    return "Could not parse field '" + new Excerpt(index) + "', value '" + new Excerpt(term) + "'.";
  }

  /** The sentence for a value whose index entries are too large. */
  public static Optional<String> entriesProblem(Key key, Value value) {
    long bytes = RecordTerms.storedBytes(key, value);
    if (bytes <= RecordTerms.MAX_BYTES) return Optional.empty();
    return Optional.of(
        "the index entries of a value have at most "
            + RecordTerms.MAX_BYTES
            + " bytes, and these have "
            + bytes
            + "; each repeats the names of its bucket, index and key");
  }

  /** The sentence for a quorum that a write in a consistent type would not wait for. */
  public static Optional<String> voteProblem(String name, Quorum quorum, int replicas) {
    int majority = Quorum.QUORUM.among(replicas);
    return quorum.or(Quorum.QUORUM).among(replicas) <= majority
        ? Optional.empty()
        : Optional.of(
            "%s above %d has no effect here; a consistent type waits for a majority of the replicas"
                .formatted(name, majority));
  }

  /** The sentence for a value above {@link Limits#maxValueBytes}. */
  public static String valueTooLarge(Limits limits) {
    return "a value has at most " + limits.maxValueBytes() + " bytes";
  }

  /** Whether the content type and the attributes of a value are within their limit. */
  public static boolean metadataFits(Value value, Limits limits) {
    return metadataBytes(value) <= limits.maxMetadataBytes();
  }

  /** The size of the content type and the attributes of a value. */
  public static int metadataBytes(Value value) {
    int bytes = value.contentType().length();
    for (Attribute attribute : value.attributes()) {
      bytes += attribute.name().length();
      bytes += attribute.text().getBytes(StandardCharsets.UTF_8).length;
    }
    return bytes;
  }

  /** The sentence for metadata above {@link Limits#maxMetadataBytes}. */
  public static String metadataTooLarge(Limits limits) {
    return "the content type, metadata, links and index entries of a value have together at most "
        + limits.maxMetadataBytes()
        + " bytes";
  }
}
