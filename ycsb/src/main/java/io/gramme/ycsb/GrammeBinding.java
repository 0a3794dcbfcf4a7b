package io.gramme.ycsb;

import io.gramme.client.Bucket;
import io.gramme.client.BucketName;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import site.ycsb.ByteIterator;
import site.ycsb.Status;

/** Runs the workloads of YCSB with records that are the values of keys. */
public sealed class GrammeBinding extends ClientBinding permits ConsistentBinding {

  private int fields;

  @Override
  public void init() {
    fields = fieldCount();
    super.init();
  }

  @Override
  public Status read(
      String table, String key, Set<String> wanted, Map<String, ByteIterator> result) {
    return status(() -> found(bucket(table).get(key).value().orElse(Map.of()), wanted, result));
  }

  @Override
  public Status insert(String table, String key, Map<String, ByteIterator> values) {
    return status(() -> {
      bucket(table).put(key, bytes(values));
      return Status.OK;
    });
  }

  /** An update of some fields has to read the others. */
  @Override
  public Status update(String table, String key, Map<String, ByteIterator> values) {
    if (values.size() == fields) return insert(table, key, values);
    Map<String, byte[]> changed = bytes(values);
    return status(() -> {
      bucket(table)
          .update(
              key,
              Map.of(),
              before -> {
                Map<String, byte[]> after = new HashMap<>(before);
                after.putAll(changed);
                return after;
              });
      return Status.OK;
    });
  }

  @Override
  public Status delete(String table, String key) {
    return status(() -> {
      bucket(table).delete(key);
      return Status.OK;
    });
  }

  BucketName nameOf(String table) {
    return BucketName.of(table);
  }

  private Bucket<Map<String, byte[]>> bucket(String table) {
    return client().bucket(nameOf(table), new RecordCodec());
  }
}
