package io.gramme.request.consensus;

import io.gramme.core.causality.Siblings;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.model.Key;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The expiring versions that this node has recently brought to their quorum. A renewal that moves
 * no expiry needs no write for these. A read cannot show that: it also returns the expiry of a
 * failed renewal, and copies that no disk has synced. Thread-safe.
 */
public final class StoredVersions {

  /** They take 1 MiB. */
  private static final int CAPACITY = 1 << 17;

  /** A fingerprint displaces the one in its place, which costs that key one more write. */
  private final AtomicLongArray fingerprints = new AtomicLongArray(CAPACITY);

  /**
   * Records a success.
   *
   * @param terms stands for the quorums of the request
   */
  public void add(Key key, Siblings versions, int terms) {
    long fingerprint = fingerprintOf(key, versions, terms);
    fingerprints.set(Math.floorMod(fingerprint, CAPACITY), fingerprint);
  }

  public boolean contains(Key key, Siblings versions, int terms) {
    long fingerprint = fingerprintOf(key, versions, terms);
    return fingerprints.get(Math.floorMod(fingerprint, CAPACITY)) == fingerprint;
  }

  private static long fingerprintOf(Key key, Siblings versions, int terms) {
    return EntryDigest.of(key, versions).digest() + terms;
  }
}
