package io.gramme.api.datatypes;

import io.gramme.causality.Context;
import io.gramme.causality.Siblings;
import io.gramme.coordination.Refusal;
import io.gramme.datatypes.DataValue;

/** The outcome of a read of a convergent data type. */
public sealed interface DataTypeRead {

  /**
   * The key has a value.
   *
   * @param siblings the versions from which the value is computed
   */
  record Found(DataValue value, Context context, Siblings siblings) implements DataTypeRead {}

  /** The key was deleted, and its tombstones are not reaped yet. */
  record Deleted(Context context) implements DataTypeRead {}

  record NotFound() implements DataTypeRead {}

  record Refused(Refusal why) implements DataTypeRead {}
}
