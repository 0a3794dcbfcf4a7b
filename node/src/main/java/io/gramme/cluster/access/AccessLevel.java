package io.gramme.cluster.access;

/** Whether requests need a user with a permission. */
public enum AccessLevel implements Level {
  /** Every client may send every request. */
  OFF,
  /** As {@link #OFF}, but the node logs requests that {@link #ENFORCE} would reject. */
  WATCH,
  /** The node rejects requests without the necessary permission. */
  ENFORCE
}
