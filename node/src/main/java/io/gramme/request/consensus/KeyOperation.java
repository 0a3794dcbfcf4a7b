package io.gramme.request.consensus;

import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Payload;

/** What a request does with a key. All but {@link Conditional} concern a consistent key. */
public sealed interface KeyOperation {

  /** The size of the value that the request holds. */
  long bytes();

  /** What the request requires of the key. */
  default Condition condition() {
    return Condition.NONE;
  }

  /** Whether at most one of all requests with the same condition takes effect. */
  default boolean excludesRivals() {
    return condition().namesOneRevision();
  }

  /**
   * A conditional write in an ordinary bucket.
   *
   * @param identity what the client has fixed, or {@link WriteIdentity#NONE}
   */
  record Conditional(
      ConditionalWrite write,
      WriteIdentity identity,
      Reconciliation reconciliation,
      Majorities majorities)
      implements KeyOperation {
    @Override
    public long bytes() {
      return write.payload().memoryBytes();
    }

    @Override
    public boolean excludesRivals() {
      return write.namesVersions();
    }

    Conditional with(Payload payload) {
      return new Conditional(write.with(payload), identity, reconciliation, majorities);
    }
  }

  /** Returns the current version. */
  record Read() implements KeyOperation {
    @Override
    public long bytes() {
      return 0;
    }
  }

  /**
   * Replaces the current version if the condition holds.
   *
   * @param payload a value, or a tombstone for a delete
   */
  record Write(Condition condition, Payload payload) implements KeyOperation {
    @Override
    public long bytes() {
      return payload.memoryBytes();
    }
  }

  /**
   * Applies a function to the current value if the condition holds.
   *
   * @param kind the name of its {@link io.gramme.core.patch.ChangeKind}
   * @param content the argument of the function
   * @param isAlone whether the change shares its ballot with no other, so that its result has a
   *     revision. A change with a condition is always alone
   */
  record Change(String kind, Blob content, Condition condition, boolean isAlone)
      implements KeyOperation {

    public Change {
      isAlone |= !condition.equals(Condition.NONE);
    }

    /** A change without a condition, which may share a ballot. */
    public static Change shared(String kind, Blob content) {
      return new Change(kind, content, Condition.NONE, false);
    }

    @Override
    public long bytes() {
      return content.size();
    }
  }
}
