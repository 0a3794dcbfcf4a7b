package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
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
 */
public record State(VersionVector seen, StateNode root) {

  public static final State EMPTY = new State(VersionVector.EMPTY, StateNode.EMPTY);

  private static final int FORMAT = 1;
  private static final int EXPECTED_NODE_BYTES = 24;

  /** The state that reflects the writes of both. */
  public State merge(State other) {
    VersionVector both = seen.join(other.seen);
    return new State(both, new StateMerge(seen, other.seen, both).merge(root, other.root));
  }

  /**
   * Applies the changes of one write. Removes apply before all other changes.
   *
   * @param dot name of the write, which no vector covers yet
   * @param time time of the write
   * @param requests the request entries of {@link #seen}
   */
  State apply(StateEdit edit, Dot dot, HybridTime time, RequestEntries requests) {
    StateNode edited = new StateUpdate(seen, dot, time, requests.dots()).apply(root, edit);
    return new State(seen.with(dot, time), edited);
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
    out.writeByte(FORMAT);
    writers.writeTo(out);
    root.writeTo(out, writers);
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
    in.expectEnd();
    return new State(seen, root);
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
    if (format != FORMAT) throw new MalformedBytesException("unknown state format " + format);
    return WriterTable.readFrom(in);
  }
}
