package io.gramme.cluster.buckets;

import io.gramme.cluster.buckets.PropertyRules.Problem;
import io.gramme.core.datatypes.HyperLogLog;
import io.gramme.core.model.DataType;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The additional rules for buckets with a convergent data type: their siblings merge, and their
 * values have no fields for indexes.
 */
final class DataTypeRules {

  private static final Map<String, Object> FIXED =
      Map.of("allow_mult", true, "last_write_wins", false, BucketProperties.INDEXES, Map.of());

  private static final String NAMES =
      Arrays.stream(DataType.values())
          .filter(DataType::isForKeys)
          .map(DataType::text)
          .collect(Collectors.joining(", "));

  private DataTypeRules() {}

  /** Whether a property has other permitted values in a bucket with these properties. */
  static boolean appliesTo(String name, Map<String, Object> before) {
    if (name.equals(BucketProperties.DATA_TYPE)) return true;
    return BucketProperties.dataType(before.get(BucketProperties.EFFECTIVE_DATA_TYPE)).isPresent()
        && (FIXED.containsKey(name) || name.equals(BucketProperties.PRECISION));
  }

  /** The problem of a new value that differs from the current one. */
  static Optional<Problem> problem(String name, Object value, Map<String, Object> before) {
    if (name.equals(BucketProperties.DATA_TYPE)) return Optional.of(dataTypeProblem(value));
    if (value.equals(FIXED.get(name))) return Optional.empty();
    if (!name.equals(BucketProperties.PRECISION))
      return Optional.of(
          new Problem(name, "fixed_by_datatype", FIXED.get(name) + " for this datatype"));
    int highest = before.get(name) instanceof Integer current ? current : HyperLogLog.MAX_PRECISION;
    boolean isValid =
        value instanceof Integer precision
            && precision >= HyperLogLog.MIN_PRECISION
            && precision <= highest;
    return isValid
        ? Optional.empty()
        : Optional.of(
            new Problem(
                name,
                "not_valid_precision",
                HyperLogLog.MIN_PRECISION + " to " + highest + "; it can only decrease"));
  }

  private static Problem dataTypeProblem(Object value) {
    return BucketProperties.dataType(value).isPresent()
        ? new Problem(
            BucketProperties.DATA_TYPE,
            "not_changeable",
            "only in the request that creates a bucket type")
        : new Problem(BucketProperties.DATA_TYPE, "not_valid_datatype", "one of " + NAMES);
  }
}
