package io.gramme.cli.copy.importing;

import io.gramme.api.keys.KeyRules;
import io.gramme.cli.copy.records.Content;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Siblings;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.service.backup.RecordBatch;
import java.util.Optional;

/**
 * A bucket of the ring, and the content that it accepts. A batch of records passes none of the
 * checks of a client's write, so the import makes them.
 *
 * @param maxValueBytes the setting of the node
 * @param maxMetadataBytes the setting of the node
 * @param maxStateBytes the setting of the node; empty to copy states of any size
 */
record Target(
    Bucket bucket,
    BucketProperties properties,
    int maxValueBytes,
    int maxMetadataBytes,
    Optional<Long> maxStateBytes) {

  /** Leaves room for the rest of a message between nodes. */
  private static final int MAX_RECORD_BYTES = RecordBatch.ACCEPTED_BYTES - (256 << 10);

  /** An element of a state has two lengths, a count and a dot. */
  private static final int MIN_ELEMENT_BYTES = 5;

  /**
   * @throws RejectedKeyException if the bucket cannot store the content
   */
  void check(Key key, Content content) {
    if (content.equals(Content.ABSENT)) return;
    checkDataType(content);
    if (content instanceof Content.Typed typed && typed.value() instanceof DataValue.Elements set)
      checkState(set.values().stream().mapToLong(it -> it.size() + MIN_ELEMENT_BYTES).sum());
    int siblings = content.siblings().size();
    if (siblings > 1 && !properties.keepsSiblings())
      throw new RejectedKeyException(
          "it has " + siblings + " siblings, and the bucket keeps one (allow_mult)");
    for (Content.Sibling sibling : content.siblings())
      if (sibling.payload() instanceof Value value) check(key, value);
  }

  /**
   * Checks the record that replicas send each other after the merge. An operator who permits larger
   * values also permits larger frames.
   *
   * @throws RejectedKeyException if it is too large
   */
  void checkSize(Key key, Siblings merged) {
    long limit = Math.max(MAX_RECORD_BYTES, (long) maxValueBytes + 2L * maxMetadataBytes);
    if (merged.maxEncodedBytes() > limit && new RecordBatch.Item(key, merged).bytes() > limit)
      throw new RejectedKeyException(
          "its siblings have more than the " + limit + " bytes that one frame between nodes holds");
  }

  /**
   * Removes and concurrent adds bring a state to twice the setting, so an export can have one of
   * that size.
   *
   * @throws RejectedKeyException if it is larger
   */
  void checkState(long bytes) {
    if (maxStateBytes.isPresent() && bytes > 2 * maxStateBytes.get())
      throw new RejectedKeyException(
          "its state has at least %d bytes, which is more than twice gramme.limits.state-bytes (%d)"
              .formatted(bytes, maxStateBytes.get()));
  }

  private void checkDataType(Content content) {
    if (content.dataType().equals(properties.dataType())) return;
    boolean isOldCounter =
        bucket.type().equals(Bucket.DEFAULT_TYPE)
            && content.dataType().equals(Optional.of(DataType.COUNTER));
    if (!isOldCounter)
      throw new RejectedKeyException(
          "it has %s, and the bucket stores %s"
              .formatted(nameOf(content.dataType()), nameOf(properties.dataType())));
    if (!content.stateExpiry().equals(Expiry.NEVER))
      throw new RejectedKeyException("it expires, and a counter in the type default cannot");
    if (!properties.keepsSiblings())
      throw new RejectedKeyException("it is a counter, which needs a bucket with allow_mult");
  }

  private static String nameOf(Optional<DataType> type) {
    return type.map(it -> "the datatype " + it.text()).orElse("ordinary values");
  }

  private void check(Key key, Value value) {
    if (value.data().size() > maxValueBytes)
      throw new RejectedKeyException(
          "its value has %d bytes, and gramme.http.max-value-bytes is %d"
              .formatted(value.data().size(), maxValueBytes));
    int metadataBytes = KeyRules.metadataBytes(value);
    if (metadataBytes > maxMetadataBytes)
      throw new RejectedKeyException(
          "its content type, metadata, links and index entries have %d bytes, and gramme.http.max-metadata-bytes is %d"
              .formatted(metadataBytes, maxMetadataBytes));
    Optional<String> entries =
        KeyRules.entriesProblem(key, value)
            .or(() -> properties.indexes().excessIn(key, value.data()));
    if (entries.isPresent()) throw new RejectedKeyException(entries.get());
    if (!RecordBatch.Item.fitsHeaders(value))
      throw new RejectedKeyException("its content type or metadata have a line break");
  }
}
