package io.gramme.core.index;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.PersistentMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The declared indexes of all types and buckets. Those of a bucket include what it inherits from
 * its type.
 */
public record Declarations(Map<Declarations.Owner, FieldIndexes> byOwner) {

  public static final Declarations NONE = new Declarations(Map.of());

  /**
   * A bucket type or a bucket.
   *
   * @param bucket empty for the type itself
   */
  public record Owner(String type, Blob bucket) implements Comparable<Owner> {

    public static Owner of(Bucket bucket) {
      return new Owner(bucket.type(), bucket.name());
    }

    public Owner ofType() {
      return new Owner(type, Blob.EMPTY);
    }

    @Override
    public int compareTo(Owner other) {
      int byType = type.compareTo(other.type);
      return byType != 0 ? byType : bucket.compareTo(other.bucket);
    }
  }

  public Declarations {
    byOwner = PersistentMap.copyOf(byOwner);
  }

  public Declarations with(Owner owner, FieldIndexes indexes) {
    return new Declarations(PersistentMap.copyOf(byOwner).with(owner, indexes));
  }

  public Declarations without(Owner owner) {
    return new Declarations(PersistentMap.copyOf(byOwner).without(owner));
  }

  /** The declarations in effect. */
  public FieldIndexes of(Bucket bucket) {
    return byOwner.isEmpty() ? FieldIndexes.NONE : of(Owner.of(bucket));
  }

  /** The declarations in effect. */
  public FieldIndexes of(Owner owner) {
    FieldIndexes own = byOwner.get(owner);
    return own != null ? own : byOwner.getOrDefault(owner.ofType(), FieldIndexes.NONE);
  }

  /** The types and buckets whose own declarations differ. */
  public SortedSet<Owner> differingFrom(Declarations other) {
    SortedSet<Owner> owners = new TreeSet<>();
    byOwner.forEach((owner, indexes) -> {
      if (!Objects.equals(indexes, other.byOwner.get(owner))) owners.add(owner);
    });
    for (Owner owner : other.byOwner.keySet()) if (!byOwner.containsKey(owner)) owners.add(owner);
    return owners;
  }
}
