package io.gramme.simulation.expiry;

import io.gramme.core.datatypes.Field;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Lifetime;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a client asks of an expiring map.
 *
 * @param added the field that no other request writes
 * @param removed fields that the client has read
 */
record MapRequest(Field added, Set<Field> removed, Lifetime lifetime) {

  DataTypeUpdate payload() {
    Operation put =
        switch (added.type()) {
          case COUNTER -> new Operation.Increment(1);
          case FLAG -> new Operation.SetFlag(true);
          default -> new Operation.Assign(Blob.utf8("2"));
        };
    return OperationFormat.encode(
        DataType.MAP,
        new Operation.UpdateMap(new TreeMap<>(Map.of(added, put)), new TreeSet<>(removed)));
  }

  @Override
  public String toString() {
    return "add %s, remove %s, for %d s"
        .formatted(MapHistory.text(Set.of(added)), MapHistory.text(removed), lifetime.seconds());
  }
}
