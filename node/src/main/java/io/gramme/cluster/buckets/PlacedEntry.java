package io.gramme.cluster.buckets;

import io.gramme.cluster.buckets.BucketCatalog.Entry;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Blob;
import java.util.Map;

/** An entry of the bucket catalog with its scope, in the format of journals and messages. */
public record PlacedEntry(
    String type, byte[] bucket, long time, String author, Map<String, Object> values) {

  public static PlacedEntry of(Scope scope, Entry entry) {
    return new PlacedEntry(
        scope.type(),
        scope.bucket().bytes(),
        entry.time().packed(),
        entry.author(),
        entry.values());
  }

  public Scope scope() {
    return new Scope(type, Blob.wrap(bucket));
  }

  public Entry entry() {
    return new Entry(new HybridTime(time), author, values);
  }
}
