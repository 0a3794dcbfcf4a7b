package io.gramme.simulation.expiry;

/** What the checks of expiring maps count, to show that they had something to check. */
public enum ExpiryEvent {
  UPDATES_WITH_LIFETIME,
  /** Updates of a replica whose key had expired. */
  UPDATES_AFTER_EXPIRY,
  /** Checks in which a field had outlived its own update. */
  PROLONGED_FIELDS,
  /** Checks in which only the lifetimes of other updates required an update to stay. */
  UPDATES_KEPT_BY_OTHERS,
  /**
   * Changes after which a replica has a tombstone or an emptied state beside a state that lives.
   */
  EMPTY_BESIDE_LIVE,
  DELETES_OF_EXPIRING_MAPS,
  READS_OF_EXPIRED_MAPS,
  REAPED_EXPIRED_MAPS
}
