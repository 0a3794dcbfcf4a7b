package io.gramme.core.datatypes;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Shows the state of a convergent data type to a client that reads ordinary values. The result is
 * only for responses: no replica may store it.
 */
public final class StateAsValue {

  private static final long HASH_FACTOR = 0x9E3779B97F4A7C15L;

  private StateAsValue() {}

  /** The siblings with the number of their counter as text. */
  public static Siblings ofCounter(Siblings siblings) {
    return of(siblings, value -> Value.text(((DataValue.Number) value).value().toString()));
  }

  /**
   * The siblings with one version in place of all states and tombstones. Ordinary values stay its
   * siblings. Siblings without a state are unchanged.
   */
  public static Siblings of(Siblings siblings, Function<DataValue, Value> shown) {
    if (siblings.dataType().isEmpty()) return siblings;
    DataType type = siblings.dataType().get();
    var state = siblings.state();
    Payload payload = state.exists() ? shown.apply(DataValue.of(type, state)) : new Tombstone();
    List<Version> versions = new ArrayList<>(having(Value.class, siblings));
    versions.add(merged(siblings, payload));
    versions.sort(Comparator.comparing(Version::dot));
    return new Siblings(versions);
  }

  /** Each sibling can change the merged state, so the dot, which becomes a tag, depends on all. */
  private static Version merged(Siblings siblings, Payload payload) {
    Version first = siblings.versions().get(0);
    if (siblings.size() == 1)
      return new Version(first.dot(), first.time(), first.past(), payload, first.lineage());
    long hash = 0;
    for (Version version : siblings.versions())
      hash =
          ((hash + version.dot().writerId()) * HASH_FACTOR + version.dot().counter()) * HASH_FACTOR;
    Siblings states = new Siblings(having(DataTypeState.class, siblings));
    return new Version(new Dot(hash, 1), siblings.latestTime(), states.seen(), payload);
  }

  private static List<Version> having(Class<? extends Payload> kind, Siblings siblings) {
    return siblings.versions().stream().filter(it -> kind.isInstance(it.payload())).toList();
  }
}
