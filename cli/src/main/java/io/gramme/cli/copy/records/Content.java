package io.gramme.cli.copy.records;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.State;
import io.gramme.core.causality.Version;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.HyperLogLog;
import io.gramme.core.datatypes.WholeValues;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a key contains, without dots and version vectors. */
public sealed interface Content {

  @SuppressWarnings("ClassInitializationDeadlock") // No other code creates this record.
  Content ABSENT = new Absent();

  /** One value without a time. */
  static Content of(Value value) {
    return new Values(List.of(new Sibling(value, Optional.empty())));
  }

  /** What a client reads of stored versions. */
  static Content of(Siblings stored) {
    if (stored.isEmpty() || stored.isDeleted()) return ABSENT;
    if (stored.dataType().isEmpty()) return Values.of(stored.distinct().versions().stream());
    DataType type = stored.dataType().get();
    State state = stored.state();
    if (type == DataType.HLL) return new Sketch(WholeValues.sketchOf(state), stored.stateExpiry());
    Typed typed = new Typed(type, DataValue.of(type, state), stored.stateExpiry());
    if (!stored.hasOrdinaryValue()) return typed;
    Values values = Values.of(stored.values().filter(it -> it.payload() instanceof Value));
    return state.exists() ? new Mixed(typed, values) : values;
  }

  /** The ordinary values, and the tombstones among them. */
  default List<Sibling> siblings() {
    return List.of();
  }

  /** The convergent data type; empty for ordinary values alone. */
  default Optional<DataType> dataType() {
    return Optional.empty();
  }

  /** The expiry of a convergent data type. Ordinary values have their own. */
  default Expiry stateExpiry() {
    return Expiry.NEVER;
  }

  /** A key that was never written, is deleted, or has expired. */
  record Absent() implements Content {}

  /**
   * One of the concurrent versions of a key.
   *
   * @param payload a value or a tombstone
   * @param time the time of its last change; empty if the source has none
   */
  record Sibling(Payload payload, Optional<HybridTime> time) {}

  /** Ordinary values. */
  record Values(List<Sibling> siblings) implements Content {

    public Values {
      siblings = List.copyOf(siblings);
    }

    private static Values of(Stream<Version> versions) {
      return new Values(
          versions.map(it -> new Sibling(it.payload(), Optional.of(it.time()))).toList());
    }
  }

  /** A counter, a set or a map. In the type {@code default}, it is an old counter. */
  record Typed(DataType type, DataValue value, Expiry stateExpiry) implements Content {

    /** One that never expires. */
    public Typed(DataType type, DataValue value) {
      this(type, value, Expiry.NEVER);
    }

    @Override
    public Optional<DataType> dataType() {
      return Optional.of(type);
    }
  }

  /** A HyperLogLog. */
  record Sketch(HyperLogLog sketch, Expiry stateExpiry) implements Content {

    /** One that never expires. */
    public Sketch(HyperLogLog sketch) {
      this(sketch, Expiry.NEVER);
    }

    @Override
    public Optional<DataType> dataType() {
      return Optional.of(DataType.HLL);
    }
  }

  /** An old counter beside ordinary values. */
  record Mixed(Typed counter, Values values) implements Content {

    @Override
    public List<Sibling> siblings() {
      return values.siblings();
    }

    @Override
    public Optional<DataType> dataType() {
      return counter.dataType();
    }
  }
}
