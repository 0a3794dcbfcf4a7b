package io.gramme.replica.vnode;

import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.records.ContinuityPermit;
import io.gramme.storage.records.Store;
import io.gramme.storage.records.VoterEntry;

/**
 * The voter entry of one partition: what is written, and what of it is synced. Thread-safe; the
 * methods that only read never wait.
 *
 * <p>Entries are submitted under the monitor, and the store writes them in that order. The stored
 * ceiling therefore never falls.
 */
final class Registration {

  private final Store store;
  private final ContinuityPermit permit;
  private final long ceilingStep;

  /** The last entry that the store has taken. Its write may be under way, or have failed. */
  private VoterEntry written = VoterEntry.NONE;

  private long syncedCeiling;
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
    syncedCeiling = stored.ceiling();
    syncedPermit = stored.permit();
  }

  /** The id of the permit under which the replica votes, or {@link ContinuityPermit#NONE}. */
  long votingPermit() {
    long id = syncedPermit;
    return id == permit.id() ? id : ContinuityPermit.NONE;
  }

  /** A number that grows whenever the replica stops voting or an enrolment becomes outdated. */
  long losses() {
    return permit.revocations() + resignations;
  }

  /**
   * Reports to the listener when the synced ceiling covers a promise. While a sync is under way,
   * each further promise repeats the write. The store's queue then orders and bounds the waiting.
   */
  synchronized void cover(long promise, WriteListener listener) {
    if (promise <= syncedCeiling) listener.stored();
    else write(new VoterEntry(ceilingFor(promise), written.permit()), listener);
  }

  /**
   * Writes the entry of a replica that votes. It votes after the sync, unless {@link #losses} has
   * changed.
   */
  synchronized void enrol(long permitId, long promise, long losses, WriteListener listener) {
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
        new VoterEntry(ceilingFor(promise), permitId), new WriteResult(onStored, listener::failed));
  }

  /**
   * Stops voting. The ceiling stays, because an enrolment of another replica may still ask for it.
   *
   * @return whether later writes of the store follow the end of the votes; if not, nothing changed
   */
  synchronized boolean resign(WriteListener listener) {
    if (written.equals(VoterEntry.NONE)) listener.stored();
    else if (!write(new VoterEntry(written.ceiling(), ContinuityPermit.NONE), listener))
      return false;
    syncedPermit = ContinuityPermit.NONE;
    resignations++;
    return true;
  }

  private long ceilingFor(long promise) {
    return promise < written.ceiling() ? written.ceiling() : promise + ceilingStep;
  }

  private boolean write(VoterEntry entry, WriteListener listener) {
    Runnable onStored =
        () -> {
          synchronized (this) {
            syncedCeiling = Math.max(syncedCeiling, entry.ceiling());
          }
          listener.stored();
        };
    boolean isTaken = store.putVoterEntry(entry, new WriteResult(onStored, listener::failed));
    if (isTaken) written = entry;
    return isTaken;
  }
}
