package io.gramme.api.datatypes;

import io.gramme.core.model.DataType;
import java.util.Optional;

/** The limits and sentences of requests for convergent data types. */
public final class DataTypeRules {

  /** The sentence for an operation in a bucket of ordinary values. */
  public static final String WITHOUT_DATA_TYPE =
      "the bucket type has no datatype; create one with this property";

  /** The maximum number of maps from the key to its deepest field. */
  private static final int MAX_MAPS = 16;

  private DataTypeRules() {}

  /** The sentence for a value that is sent to a bucket with a convergent data type. */
  public static String valuesRefused(DataType type) {
    return "buckets of this type contain a "
        + type.text()
        + " per key: send operations to /types/T/buckets/B/datatypes/K";
  }

  /**
   * The sentence for a map that is nested too deeply.
   *
   * @param maps number of maps from the key to this one, with both
   */
  public static Optional<String> depthProblem(int maps) {
    return maps > MAX_MAPS
        ? Optional.of("maps are nested at most " + MAX_MAPS + " deep")
        : Optional.empty();
  }

  /** Whether a client receives a context: only sets and maps have removes. */
  public static boolean hasContext(DataType type) {
    return type == DataType.SET || type == DataType.MAP;
  }
}
