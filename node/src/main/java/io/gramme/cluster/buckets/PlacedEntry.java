package io.gramme.cluster.buckets;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.gramme.cluster.buckets.BucketCatalog.Entry;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Blob;
import java.util.List;
import java.util.Map;

/**
 * An entry of the bucket catalog with its scope, in the format of journals and messages.
 *
 * @param times the encoded {@link PropertyTimes}; versions up to 0.2.0 neither read nor write them
 */
public record PlacedEntry(
    String type,
    byte[] bucket,
    long time,
    String author,
    Map<String, Object> values,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Long> times) {

  public PlacedEntry {
    times = times == null ? List.of() : List.copyOf(times);
  }

  public static PlacedEntry of(Scope scope, Entry entry) {
    return new PlacedEntry(
        scope.type(),
        scope.bucket().bytes(),
        entry.time().packed(),
        entry.author(),
        entry.values(),
        entry.times().map(PropertyTimes::encoded).orElse(List.of()));
  }

  public Scope scope() {
    return new Scope(type, Blob.wrap(bucket));
  }

  public Entry entry() {
    return new Entry(
        new HybridTime(time), author, values, PropertyTimes.decode(times, values.keySet()));
  }
}
