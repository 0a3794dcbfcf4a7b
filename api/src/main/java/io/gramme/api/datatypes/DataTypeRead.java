package io.gramme.api.datatypes;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.datatypes.DataValue;
import io.gramme.request.coordination.Refusal;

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
