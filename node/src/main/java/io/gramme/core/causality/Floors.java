package io.gramme.core.causality;

import io.gramme.core.causality.SortedEntries.Builder;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the resets of a key have read. A remove cannot take that out of a concurrent {@link Total}
 * or sketch, so readers do.
 *
 * <p>A floor is the total of a run as a reset has read it. It is needed for as long as the run can
 * continue. Only the run's writer knows that, so each update drops the floors of its own ended
 * runs. Removes spare all floors.
 *
 * @param tree has the shape of the key's maps, and merges as they do. Below a counter is one node
 *     for each run, whose dots are resets. The root's dots are the deletes of a sketch
 */
public record Floors(StateNode tree) {

  public static final Floors NONE = new Floors(StateNode.EMPTY);

  /** The floors that a reset of one counter carries: for each run, the latest of these totals. */
  public static Floors ofCounter(List<Total> totals) {
    SortedMap<Blob, Total> latest = new TreeMap<>();
    for (Total total : totals) latest.merge(nameOf(total), total, Floors::later);
    Builder<Blob, StateNode> runs = new Builder<>(latest.size());
    latest.forEach((name, floor) -> runs.add(name, nodeOf(floor.dot(), floor)));
    return above(runs.build());
  }

  /** The floors of a map, by the names of its fields. */
  public static Floors ofMap(SortedMap<Blob, Floors> fields) {
    Builder<Blob, StateNode> below = new Builder<>(fields.size());
    fields.forEach((name, field) -> {
      if (!field.isEmpty()) below.add(name, field.tree);
    });
    return above(below.build());
  }

  /** What a write carries that replaces the sketch of a state. */
  public static Floors ofSketch(State read) {
    return read.floors().withDeleted(read.seen(), new Dot(0, 1));
  }

  private static Floors above(SortedEntries<Blob, StateNode> below) {
    return below.isEmpty()
        ? NONE
        : new Floors(new StateNode(SortedEntries.none(), VersionVector.EMPTY, below));
  }

  public boolean isEmpty() {
    return tree.isEmpty();
  }

  /** The floors of a field of this map. */
  public Floors of(Blob field) {
    return isEmpty() ? this : new Floors(tree.child(field));
  }

  /** The floors of this counter. */
  public List<Total> totals() {
    List<Total> floors = new ArrayList<>();
    tree.below().forEach((name, run) -> floors.add(latest(name, run)));
    return floors;
  }

  /** The part of a total of this counter that no reset has read. */
  public BigInteger unread(Total total) {
    if (isEmpty()) return total.amount();
    Blob name = nameOf(total);
    StateNode run = tree.child(name);
    return run.exists() ? total.since(latest(name, run)) : total.amount();
  }

  /** The writes that the deletes of this sketch have read. */
  public VersionVector deleted() {
    VersionVector all = VersionVector.EMPTY;
    for (Blob read : tree.dots().values())
      all = all.join(VersionVector.readFrom(ByteReader.of(read.bytes())));
    return all;
  }

  /** The floors after a delete of this sketch. */
  Floors withDeleted(VersionVector read, Dot delete) {
    ByteWriter out = ByteWriter.growing(64);
    deleted().join(read.withoutRequests()).writeTo(out);
    SortedEntries<Dot, Blob> dots = SortedEntries.of(delete, Blob.wrap(out.toByteArray()));
    return new Floors(new StateNode(dots, VersionVector.EMPTY, tree.below()));
  }

  /** The floors after a reset that carries further ones. */
  Floors with(Floors carried, Dot reset) {
    if (carried.isEmpty()) return this;
    if (carried.tree.exists()) return withDeleted(carried.deleted(), reset);
    Builder<Blob, StateNode> below = new Builder<>(carried.tree.below().size());
    tree.below()
        .forEachWith(
            carried.tree.below(),
            StateNode.EMPTY,
            StateNode.EMPTY,
            (name, here, there) -> below.add(name, raised(name, here, there, reset)));
    return above(below.build());
  }

  private static StateNode raised(Blob name, StateNode here, StateNode carried, Dot reset) {
    if (!carried.exists()) return new Floors(here).with(new Floors(carried), reset).tree;
    Total floor = latest(name, carried);
    return nodeOf(reset, here.exists() ? later(floor, latest(name, here)) : floor);
  }

  /**
   * The floors without the runs that a writer id has ended.
   *
   * @param node the same map or counter in a state that has seen all dots of that writer id
   */
  Floors withoutEnded(long writerId, StateNode node) {
    if (tree.below().isEmpty()) return this;
    Builder<Blob, StateNode> below = new Builder<>(tree.below().size());
    tree.below()
        .forEach((name, child) -> {
          if (child.exists()) {
            if (!hasEnded(name, writerId, node)) below.add(name, child);
            return;
          }
          Floors rest = new Floors(child).withoutEnded(writerId, node.child(name));
          if (!rest.isEmpty()) below.add(name, rest.tree);
        });
    return above(below.build());
  }

  private static boolean hasEnded(Blob run, long writerId, StateNode counter) {
    ByteReader name = ByteReader.of(run.bytes());
    if (name.readLong() != writerId) return false;
    SortedEntries<Dot, Blob> totals = counter.child(StateNode.CONTENT).dots();
    for (int i = 0; i < totals.size(); i++) {
      Dot dot = totals.keys().get(i);
      if (dot.writerId() == writerId)
        return Total.of(dot, totals.values().get(i)).run() != name.readVarLong();
    }
    return true;
  }

  private static Total later(Total one, Total other) {
    return one.dot().counter() >= other.dot().counter() ? one : other;
  }

  private static Blob nameOf(Total total) {
    ByteWriter out = ByteWriter.growing(20).writeLong(total.dot().writerId());
    return Blob.wrap(out.writeVarLong(total.run()).toByteArray());
  }

  private static StateNode nodeOf(Dot reset, Total floor) {
    ByteWriter out = ByteWriter.growing(24).writeVarLong(floor.dot().counter());
    Blob payload = Blob.wrap(out.writeBlob(Blob.wrap(floor.amount().toByteArray())).toByteArray());
    return new StateNode(
        SortedEntries.of(reset, payload), VersionVector.EMPTY, SortedEntries.none());
  }

  /** Concurrent resets leave several floors of one run. */
  private static Total latest(Blob name, StateNode node) {
    ByteReader in = ByteReader.of(name.bytes());
    long writerId = in.readLong();
    long run = in.readVarLong();
    return node.dots().values().stream()
        .map(payload -> ByteReader.of(payload.bytes()))
        .map(it ->
            new Total(
                new Dot(writerId, it.readVarLong()), run, new BigInteger(it.readBlob().bytes())))
        .reduce(Floors::later)
        .orElseThrow();
  }

  /** The content of a version that carries these floors, and deletes all that its past covers. */
  public Payload toDelete(DataType type, Dot dot) {
    if (isEmpty()) return new Tombstone();
    State rest = new State(VersionVector.EMPTY, StateNode.EMPTY, NONE.with(this, dot));
    return new DataTypeState(type, false, Blob.wrap(rest.encoded()));
  }

  public void writeTo(ByteWriter out) {
    WriterTable writers = WriterTable.of(tree);
    writers.writeTo(out);
    tree.writeTo(out, writers);
  }

  /** Reads what {@link #writeTo} wrote. */
  public static Floors readFrom(ByteReader in) {
    return new Floors(StateNode.readFrom(in, WriterTable.readFrom(in), 0));
  }
}
