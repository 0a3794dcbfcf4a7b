package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.DataType;
import java.util.Optional;

/**
 * The content of a key with a convergent data type: an observed-remove set without tombstones, on a
 * tree (Bieniusa et al. 2012, "An optimized conflict-free replicated set").
 *
 * <p>States merge without a conflict. A state depends only on the writes that it has seen, whatever
 * the order and the number of merges.
 *
 * @param seen all writes that the state reflects: the past of its version, and the version's dot
 * @param root node of the key
 * @param floors what the resets of its counters or of its sketch have read
 */
public record State(VersionVector seen, StateNode root, Floors floors) {

  public static final State EMPTY = new State(VersionVector.EMPTY, StateNode.EMPTY);

  private static final int FORMAT = 1;

  /** Since format 6 of the data. The floors follow the root. */
  private static final int WITH_FLOORS = 2;

  private static final int EXPECTED_NODE_BYTES = 24;

  /** A state that no reset has changed. */
  public State(VersionVector seen, StateNode root) {
    this(seen, root, Floors.NONE);
  }

  /** The state that reflects the writes of both. */
  public State merge(State other) {
    VersionVector both = seen.join(other.seen);
    StateMerge merge = new StateMerge(seen, other.seen, both);
    return new State(
        both,
        merge.merge(root, other.root),
        new Floors(merge.merge(floors.tree(), other.floors.tree())));
  }

  /**
   * Applies the changes of a write that never continues a counter or a sketch. Removes apply before
   * all other changes.
   *
   * @param dot name of the write, which no vector covers yet
   * @param time time of the write
   * @param requests the request entries of {@link #seen}
   */
  State apply(StateEdit edit, Dot dot, HybridTime time, RequestEntries requests) {
    var update = new StateUpdate(seen, dot, time, requests.dots(), floors, false);
    return new State(
        seen.with(dot, time), update.apply(root, edit), floors.with(edit.floors(), dot));
  }

  /**
   * Applies an update as {@link #apply} does. The state must have seen all earlier dots of the
   * update's writer id.
   */
  State after(LocalRecord.Update update, Dot dot, HybridTime time, RequestEntries requests) {
    StateEdit edit = update.edit();
    Floors all = floors.with(edit.floors(), dot);
    // Floors prove that the ring writes format 6, even if this node has not learnt it yet.
    boolean inFormat6 = update.writesFormat6() || !all.isEmpty();
    if (inFormat6 && update.type() == DataType.HLL && !edit.removed().isEmpty())
      all = all.withDeleted(edit.removed(), dot);
    StateNode edited =
        new StateUpdate(seen, dot, time, requests.dots(), all, inFormat6).apply(root, edit);
    return new State(seen.with(dot, time), edited, all.withoutEnded(dot.writerId(), edited));
  }

  /** Whether a tombstone can stand for the state. */
  boolean isEmpty() {
    return root.isEmpty() && floors.isEmpty();
  }

  /** Whether the key exists. */
  public boolean exists() {
    return root.exists();
  }

  /** The number of removes that wait for writes which the state has not seen. */
  public int pendingRemoves() {
    return root.pendingNodes();
  }

  /** The bytes of the state without {@link #seen}, which its version contains. */
  public byte[] encoded() {
    WriterTable writers = WriterTable.of(root);
    ByteWriter out = ByteWriter.growing(64 + EXPECTED_NODE_BYTES * root.below().size());
    out.writeByte(floors.isEmpty() ? FORMAT : WITH_FLOORS);
    writers.writeTo(out);
    root.writeTo(out, writers);
    if (!floors.isEmpty()) floors.writeTo(out);
    return out.toByteArray();
  }

  /**
   * Reads what {@link #encoded} returned.
   *
   * @param seen past and dot of the version that contains the state
   * @throws MalformedBytesException if the bytes are not a state
   */
  static State decode(byte[] bytes, VersionVector seen) {
    ByteReader in = ByteReader.of(bytes);
    StateNode root = StateNode.readFrom(in, readWriters(in), 0);
    Floors floors = bytes[0] == WITH_FLOORS ? Floors.readFrom(in) : Floors.NONE;
    in.expectEnd();
    return new State(seen, root, floors);
  }

  /**
   * Reads only the root. Empty if a remove below it may have request entries, which name further
   * twins.
   */
  static Optional<State> decodeRoot(byte[] bytes, VersionVector seen) {
    ByteReader in = ByteReader.of(bytes);
    WriterTable writers = readWriters(in);
    return writers.isWithin(seen.withoutRequests())
        ? Optional.of(new State(seen, StateNode.readAlone(in, writers)))
        : Optional.empty();
  }

  private static WriterTable readWriters(ByteReader in) {
    int format = in.readByte();
    if (format != FORMAT && format != WITH_FLOORS)
      throw new MalformedBytesException("unknown state format " + format);
    return WriterTable.readFrom(in);
  }
}
