package io.gramme.storage;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.DotSequence;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import java.util.List;

/** Keys and records for tests. Records are equal if and only if their numbers are. */
public final class Cart {

  public static final Key CART = Key.of("shop", "cart");
  public static final NodeId ANN = new NodeId("ann");

  static final int LIFETIME_MILLIS = 1_000;

  private Cart() {}

  public static Key key(int number) {
    return Key.of("shop", String.format("cart%06d", number));
  }

  public static LocalRecord holding(int number) {
    return holding(number, "item " + number);
  }

  public static LocalRecord holding(int number, String text) {
    return created(number, Value.text(text), 3);
  }

  public static LocalRecord holding(int number, Value value) {
    return created(number, value, 3);
  }

  /** A record with another number of replicas than 3. */
  public static LocalRecord holding(int number, int replicas) {
    return created(number, Value.text("item " + number), replicas);
  }

  /** A record with a tombstone. Its number is the time in milliseconds. */
  public static LocalRecord deleted(int number, int replicas) {
    return created(number, new Tombstone(), replicas);
  }

  /** A record whose value expires {@link #LIFETIME_MILLIS} after the time of its number. */
  public static LocalRecord expiring(int number, int replicas) {
    Value value = Value.text("item " + number).expiring(new Expiry.At(number + LIFETIME_MILLIS));
    return created(number, value, replicas);
  }

  /** A value with the header of an index. */
  public static Value tagged(String index, String terms) {
    Value.Attribute header = new Value.Attribute(Attributes.INDEX + index, terms);
    return new Value("text/plain", List.of(header), Blob.EMPTY);
  }

  /** A version that is concurrent with those of all other writers. */
  public static Siblings sibling(int writer, Payload payload) {
    HybridTime time = HybridTime.ofMillis(writer);
    return Siblings.of(new Version(new Dot(writer, 1), time, VersionVector.EMPTY, payload));
  }

  private static LocalRecord created(int number, Payload payload, int replicas) {
    Dot dot = new Dot(1, number + 1L);
    Version version = new Version(dot, HybridTime.ofMillis(number), VersionVector.EMPTY, payload);
    return new LocalRecord(
        Siblings.of(version),
        new DotSequence(7, 1, number + 1L),
        new ReplicationPolicy(replicas, Reconciliation.KEEP_SIBLINGS));
  }
}
