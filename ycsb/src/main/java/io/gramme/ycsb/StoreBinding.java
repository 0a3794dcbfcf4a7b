package io.gramme.ycsb;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.Vector;
import site.ycsb.ByteArrayByteIterator;
import site.ycsb.ByteIterator;
import site.ycsb.DB;
import site.ycsb.Status;
import site.ycsb.workloads.CoreWorkload;

/** A binding to a store that hashes its keys and whose client throws exceptions. */
abstract class StoreBinding extends DB {

  /** An operation of the store's client. */
  interface Operation {
    Status run();
  }

  /** The status of an operation that failed with an exception of the store's client. */
  abstract Status statusOf(RuntimeException failure);

  final Status status(Operation operation) {
    try {
      return operation.run();
    } catch (RuntimeException e) {
      return statusOf(e);
    }
  }

  /** The fields of a record as bytes. */
  static Map<String, byte[]> bytes(Map<String, ByteIterator> values) {
    Map<String, byte[]> bytes = new HashMap<>();
    values.forEach((field, value) -> bytes.put(field, value.toArray()));
    return bytes;
  }

  /**
   * Puts the fields of a record into the result of a read.
   *
   * @param record empty if it does not exist
   * @param wanted null for all fields, as in YCSB
   */
  static Status found(
      Map<String, byte[]> record, Set<String> wanted, Map<String, ByteIterator> result) {
    record.forEach((field, value) -> {
      if (wanted == null || wanted.contains(field))
        result.put(field, new ByteArrayByteIterator(value));
    });
    return record.isEmpty() ? Status.NOT_FOUND : Status.OK;
  }

  /** The number of fields of a record. */
  final int fieldCount() {
    return Integer.parseInt(
        getProperties()
            .getProperty(
                CoreWorkload.FIELD_COUNT_PROPERTY, CoreWorkload.FIELD_COUNT_PROPERTY_DEFAULT));
  }

  /** The store has no order of keys. */
  @Override
  public final Status scan(
      String table,
      String from,
      int count,
      Set<String> wanted,
      Vector<HashMap<String, ByteIterator>> result) {
    return Status.NOT_IMPLEMENTED;
  }

  /** Whether the client must send nothing to the other members, such as an ill one. */
  final boolean usesOnlyGivenNodes() {
    return Boolean.parseBoolean(getProperties().getProperty("only-given-nodes"));
  }
}
