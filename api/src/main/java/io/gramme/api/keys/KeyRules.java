package io.gramme.api.keys;

import io.gramme.api.limits.Limits;
import io.gramme.api.text.Tag;
import io.gramme.model.Blob;
import io.gramme.model.Bucket;
import io.gramme.model.Key;
import io.gramme.model.Value;
import io.gramme.model.Value.Attribute;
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

  /** The sentence for a value above {@link Limits#maxValueBytes}. */
  public static String valueTooLarge(Limits limits) {
    return "a value has at most " + limits.maxValueBytes() + " bytes";
  }

  /** Whether the content type and the attributes of a value are within their limit. */
  public static boolean metadataFits(Value value, Limits limits) {
    int bytes = value.contentType().length();
    for (Attribute attribute : value.attributes()) {
      bytes += attribute.name().length();
      bytes += attribute.text().getBytes(StandardCharsets.UTF_8).length;
    }
    return bytes <= limits.maxMetadataBytes();
  }

  /** The sentence for metadata above {@link Limits#maxMetadataBytes}. */
  public static String metadataTooLarge(Limits limits) {
    return "the content type, metadata, links and index entries of a value have together at most "
        + limits.maxMetadataBytes()
        + " bytes";
  }
}
