package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeAddress;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.core.model.Deadline;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingVersion;
import java.util.List;
import java.util.stream.Stream;

/** Nodes and rings for tests. */
public final class Nodes {

  public static final NodeId ANN = new NodeId("ann");
  public static final NodeId BOB = new NodeId("bob");
  public static final NodeId CAT = new NodeId("cat");
  public static final NodeId DAN = new NodeId("dan");
  static final NodeId EVE = new NodeId("eve");
  static final List<NodeId> ALL = List.of(ANN, BOB, CAT, DAN, EVE);

  /** A deadline that no test reaches, and one that has passed. */
  public static final Deadline LATER = new Deadline(1, () -> 0);

  public static final Deadline PASSED = new Deadline(1, () -> 1);

  private Nodes() {}

  /** A node at its default address, with a start count. */
  static NodeDescriptor descriptor(NodeId id, long startCount) {
    return new NodeDescriptor(id, 100, "", id + ":8098", "disk-of-" + id, startCount);
  }

  static NodeAddress address(NodeId id, long startCount) {
    return descriptor(id, startCount).address();
  }

  static AddressBook addresses(NodeId... ids) {
    AddressBook book = AddressBook.EMPTY;
    for (NodeId id : ids) book = book.with(id, address(id, 1));
    return book;
  }

  static RingVersion first(NodeId... ids) {
    return RingVersion.first(Stream.of(ids).map(Member::of).toList(), 8, 2);
  }

  /** The state of a new ring of these nodes. */
  public static RingState founded(NodeId... ids) {
    RingVersion first = first(ids);
    return RingState.BLANK.merge(RingDelta.about(first.id()).with(first).with(addresses(ids)));
  }
}
