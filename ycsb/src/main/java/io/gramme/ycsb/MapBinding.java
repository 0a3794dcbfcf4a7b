package io.gramme.ycsb;

import io.gramme.client.BucketName;
import io.gramme.client.Codec;
import io.gramme.client.MapChange;
import io.gramme.client.MapFields;
import io.gramme.client.RemoteMap;
import java.util.Map;
import java.util.Set;
import site.ycsb.ByteIterator;
import site.ycsb.Status;
import site.ycsb.StringByteIterator;

/**
 * Runs the workloads of YCSB with records that are maps. Each field is a register, so that an
 * update sends only the fields that it changes. The values of YCSB are texts.
 */
public final class MapBinding extends ClientBinding {

  /** The bucket type of the records. It must exist, with the data type {@code map}. */
  static final String TYPE = "records";

  private static final String REGISTER = "_register";

  @Override
  public Status read(
      String table, String key, Set<String> wanted, Map<String, ByteIterator> result) {
    return status(() -> {
      MapFields found = map(table, key).read();
      for (String name : found.names()) {
        String field = name.substring(0, name.length() - REGISTER.length());
        if (wanted == null || wanted.contains(field))
          result.put(field, new StringByteIterator(found.register(field).orElseThrow()));
      }
      return found.names().isEmpty() ? Status.NOT_FOUND : Status.OK;
    });
  }

  @Override
  public Status insert(String table, String key, Map<String, ByteIterator> values) {
    return update(table, key, values);
  }

  @Override
  public Status update(String table, String key, Map<String, ByteIterator> values) {
    return status(() -> {
      map(table, key).update(change -> assign(change, values));
      return Status.OK;
    });
  }

  private static MapChange assign(MapChange change, Map<String, ByteIterator> values) {
    values.forEach((field, value) -> change.register(field).assign(value.toString()));
    return change;
  }

  @Override
  public Status delete(String table, String key) {
    return status(() -> {
      client().bucket(bucket(table), Codec.bytes()).delete(key);
      return Status.OK;
    });
  }

  private RemoteMap map(String table, String key) {
    return client().map(bucket(table), key);
  }

  private static BucketName bucket(String table) {
    return BucketName.of(table).inType(TYPE);
  }
}
