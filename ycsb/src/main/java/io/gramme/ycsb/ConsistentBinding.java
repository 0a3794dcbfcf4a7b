package io.gramme.ycsb;

import io.gramme.client.BucketName;

/** Runs the workloads of YCSB with records that are the values of a consistent type. */
public final class ConsistentBinding extends GrammeBinding {

  /** The type must exist. */
  static final String TYPE = "consistent";

  @Override
  BucketName nameOf(String table) {
    return super.nameOf(table).inType(TYPE);
  }
}
