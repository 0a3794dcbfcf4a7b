package io.gramme.simulation.values;

import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.datatypes.RandomUpdate;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import java.util.Optional;

/**
 * What a client sends: a value, a tombstone, or an operation on a set or a map.
 *
 * @param update expected effect on a set or a map; no node receives it
 */
record Content(Payload payload, Optional<RandomUpdate> update) {

  static Content of(Payload payload) {
    return new Content(payload, Optional.empty());
  }

  static Content of(DataType type, RandomUpdate update) {
    return new Content(OperationFormat.encode(type, update.operation()), Optional.of(update));
  }

  /** The same content, which nodes may apply several times. */
  Content repeatable() {
    return payload instanceof DataTypeUpdate it
        ? new Content(new DataTypeUpdate(it.type(), it.operation(), true), update)
        : this;
  }

  @Override
  public String toString() {
    if (payload instanceof Value value) return value.data().text();
    return update.map(it -> it.operation().toString()).orElse("a delete");
  }

  /** Whether a node may send it to several coordinators. */
  static boolean isRepeatable(Payload payload) {
    return !(payload instanceof DataTypeUpdate update) || update.isRepeatable();
  }
}
