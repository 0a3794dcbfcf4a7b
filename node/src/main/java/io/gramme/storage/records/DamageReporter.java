package io.gramme.storage.records;

import io.gramme.storage.engine.StoreDamagedException;

/** Receives reports of damage in an open database. */
public interface DamageReporter {

  /** Reports that a read found damage. */
  void reportDamage(StoreDamagedException damage);

  /**
   * Reports that a damaged record is about to be removed, so that other replicas can restore it.
   *
   * @throws io.gramme.storage.files.StorageFailedException if the report cannot be stored; then the
   *     record must stay
   */
  void reportRemoval(StoreDamagedException damage);

  /**
   * Reports that a change log cannot continue, and cannot be ended alone. All logs end.
   *
   * @throws io.gramme.storage.files.StorageFailedException if the report cannot be stored
   */
  void reportIncompleteLog();
}
