package io.gramme.http.object;

import io.gramme.api.datatypes.DataTypeDocument;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.http.exchange.BucketPath;
import io.gramme.request.coordination.ReadOutcome.Found;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The state of a key as JSON, for feeds, batches and queries with values.
 *
 * @param properties the properties of the bucket
 * @param isEncoded whether keys are percent-encoded, as in lists
 * @param nowMillis the clock for the expiry of values
 */
public record KeyDocument(
    BucketPath path, BucketProperties properties, boolean isEncoded, LongSupplier nowMillis) {

  /** A new document with the field {@code key}. */
  public Map<String, Object> begin(Blob key) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("key", isEncoded ? PercentCode.encode(key) : key.text());
    return document;
  }

  /** The siblings or the data type of a key that has a value. */
  public Map<String, Object> content(Found found) {
    Optional<DataType> dataType = properties.dataType();
    if (dataType.isEmpty()) return siblings(found);
    DataValue value = DataValue.of(dataType.get(), found.siblings().state());
    Map<String, Object> document = new DataTypeDocument(dataType.get(), value).tree();
    found
        .siblings()
        .stateExpiry()
        .secondsLeft(nowMillis.getAsLong())
        .ifPresent(seconds -> document.put("expires_in", seconds));
    return document;
  }

  private Map<String, Object> siblings(Found found) {
    SiblingsDocument document =
        new SiblingsDocument(path, found.siblings(), found.context(), nowMillis.getAsLong());
    return properties.isConsistent() ? document.treeWithRevision() : document.tree();
  }
}
