package io.gramme.core.causality;

import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import java.util.Optional;

/**
 * Keeps the deletes of a convergent data type beside a new state that expires. An expired state
 * removes nothing, so a delete would lose its effect with a state that had taken its place.
 *
 * <p>The state therefore supersedes only other states. A delete that its past covers all the same,
 * because a dot covers the earlier ones of its writer id, moves to a second new version. So does
 * the update itself, if it is a delete that leaves some content. That version is an ordinary delete
 * with a writer id that follows from the state's, so a key that is deleted again and again gains no
 * further vector entries.
 *
 * @param states the siblings that the new state supersedes
 * @param deletes the other siblings that the update has merged
 */
record LastingDeletes(Siblings states, Siblings deletes) {

  /** The distance between the writer ids of a state and of the delete beside it. */
  private static final long WRITER_ID_OFFSET = 0x9E3779B97F4A7C15L;

  /**
   * Divides the siblings that an update merges.
   *
   * @param merged their state. If it does not exist, all of them count as deletes
   */
  static LastingDeletes of(Siblings current, State merged) {
    if (!merged.exists()) return new LastingDeletes(Siblings.NONE, current);
    Siblings deletes = current.deletes();
    if (deletes.isEmpty()) return new LastingDeletes(current, deletes);
    return new LastingDeletes(
        new Siblings(current.versions().stream().filter(it -> !it.isDelete()).toList()), deletes);
  }

  /**
   * The past of the new state.
   *
   * @param all the past of a version that supersedes the deletes too
   */
  VersionVector pastOf(Dot dot, HybridTime time, VersionVector all) {
    if (deletes.isEmpty()) return all;
    return states.seen().with(dot, time).before(dot).withRequests(all.requests());
  }

  /**
   * The delete that must be stored together with a new state; empty if the stored ones suffice.
   *
   * @param removed the dots that the update removes from the whole key
   * @param all the dots that the update has merged, with the request entries of the state
   * @param floors those of the state. They belong to the delete, and must last as long
   */
  Optional<Version> beside(
      Version state, DataType type, VersionVector removed, VersionVector all, Floors floors) {
    if (removed.isEmpty()
        && deletes.versions().stream().allMatch(it -> it.isDelete() && !state.supersedes(it)))
      return Optional.empty();
    long writerId = Ballots.unreserved(state.dot().writerId() + WRITER_ID_OFFSET);
    Dot dot = new Dot(writerId, state.dot().counter());
    VersionVector dots = deletes.seen().join(removed.within(all)).before(dot);
    // A request entry without its dot would let later removes wait for a state that has expired.
    VersionVector past = dots.withRequests(all.requests().within(dots));
    State rest =
        new State(past, deletes.state().root(), floors)
            .apply(StateEdit.remove(removed), dot, state.time(), RequestEntries.NONE);
    Payload payload =
        rest.isEmpty()
            ? new Tombstone()
            : new DataTypeState(type, false, Blob.wrap(rest.encoded()));
    return Optional.of(new Version(dot, state.time(), past, payload).with(state.stateTimes()));
  }
}
