package io.gramme.replica.vnode;

import io.gramme.core.causality.HybridTime;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.records.ContinuityPermit;
import io.gramme.storage.records.Store;
import io.gramme.storage.records.VoterEntry;

/**
 * The voter entry of one partition: what is written, and what of it is synced. Thread-safe; the
 * methods that only read never wait.
 *
 * <p>Entries are submitted under the monitor, and the store writes them in that order. The stored
 * ceiling and horizon therefore never fall.
 */
final class Registration {

  private final Store store;
  private final ContinuityPermit permit;
  private final long ceilingStep;

  /** The last entry that the store has taken. Its write may be under way, or have failed. */
  private VoterEntry written = VoterEntry.NONE;

  private Floor synced = Floor.NONE;
  private volatile HybridTime horizon = HybridTime.ZERO;
  private volatile long syncedPermit = ContinuityPermit.NONE;
  private volatile long resignations;

  Registration(Store store, ContinuityPermit permit, long ceilingStep) {
    this.store = store;
    this.permit = permit;
    this.ceilingStep = ceilingStep;
  }

  /** Begins with the entry of the previous start. */
  synchronized void begin(VoterEntry stored) {
    written = stored;
    synced = floorOf(stored);
    horizon = stored.horizon();
    syncedPermit = stored.permit();
  }

  /** The id of the permit under which the replica votes, or {@link ContinuityPermit#NONE}. */
  long votingPermit() {
    long id = syncedPermit;
    return id == permit.id() ? id : ContinuityPermit.NONE;
  }

  /** The highest horizon so far, also if its write is under way or has failed. */
  HybridTime horizon() {
    return horizon;
  }

  /** A number that grows whenever the replica stops voting or an enrolment becomes outdated. */
  long losses() {
    return permit.revocations() + resignations;
  }

  /**
   * Reports to the listener when the synced entry covers a promise. While a sync is under way, each
   * further promise repeats the write. The store's queue then orders and bounds the waiting.
   */
  synchronized void cover(Floor promise, WriteListener listener) {
    horizon = HybridTime.latest(horizon, promise.horizon());
    if (synced.and(promise).equals(synced)) listener.stored();
    else write(new VoterEntry(ceilingFor(promise.ballot()), horizon, written.permit()), listener);
  }

  /**
   * Writes the entry of a replica that votes. It votes after the sync, unless {@link #losses} has
   * changed.
   */
  synchronized void enrol(long permitId, Floor promise, long losses, WriteListener listener) {
    horizon = HybridTime.latest(horizon, promise.horizon());
    if (losses != losses()) {
      listener.stored();
      return;
    }
    Runnable onStored =
        () -> {
          synchronized (this) {
            if (losses == losses()) syncedPermit = permitId;
          }
          listener.stored();
        };
    write(
        new VoterEntry(ceilingFor(promise.ballot()), horizon, permitId),
        new WriteResult(onStored, listener::failed));
  }

  /**
   * Stops voting. The ceiling stays, because an enrolment of another replica may still ask for it.
   *
   * @return whether later writes of the store follow the end of the votes; if not, nothing changed
   */
  synchronized boolean resign(WriteListener listener) {
    if (written.equals(VoterEntry.NONE)) listener.stored();
    else if (!write(new VoterEntry(written.ceiling(), horizon, ContinuityPermit.NONE), listener))
      return false;
    syncedPermit = ContinuityPermit.NONE;
    resignations++;
    return true;
  }

  private static Floor floorOf(VoterEntry entry) {
    return new Floor(entry.ceiling(), entry.horizon());
  }

  private long ceilingFor(long promise) {
    return promise < written.ceiling() ? written.ceiling() : promise + ceilingStep;
  }

  private boolean write(VoterEntry entry, WriteListener listener) {
    Runnable onStored =
        () -> {
          synchronized (this) {
            synced = synced.and(floorOf(entry));
          }
          listener.stored();
        };
    boolean isTaken = store.putVoterEntry(entry, new WriteResult(onStored, listener::failed));
    if (isTaken) written = entry;
    return isTaken;
  }
}
