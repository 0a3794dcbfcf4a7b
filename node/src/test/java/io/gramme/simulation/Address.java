package io.gramme.simulation;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.SimulatedAddresses;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The address of a machine, and the addresses of its peers, stored by the rules of the product. */
final class Address {

  /** The book names each node that can ever join, so that it needs no changes of the ring. */
  private static final RingVersion ALL =
      RingVersion.first(Operator.IDS.stream().map(Member::of).toList(), 1, 1);

  private final Machine machine;
  private final World world;
  private String http;
  private List<String> seeds = List.of();
  private Optional<SimulatedAddresses> book = Optional.empty();
  private int turn;

  Address(Machine machine) {
    this.machine = machine;
    this.world = machine.world;
    this.http = first(machine.id);
  }

  String http() {
    return http;
  }

  /** The address from the next start on. */
  void moveTo(String other) {
    world.count(Event.MOVED_NODES, machine.id);
    http = other;
  }

  void onStart() {
    seeds = world.members.inService().stream().map(it -> it.address.http).toList();
  }

  /** Whether a probe reaches a peer. A response from the address of another node does not count. */
  boolean finds(Machine peer) {
    if (!machine.isJoinedTo(peer)) return false;
    return !world.hasHappened(Event.MOVED_NODES) || book().isAt(peer.id, peer.address.http);
  }

  /** Exchanges addresses with the peers that have responded, and asks one seed for the others. */
  void exchange(List<Machine> answering) {
    if (!world.hasHappened(Event.MOVED_NODES)) return;
    for (Machine peer : answering) {
      if (!peer.address.book().has(descriptor())) introduceTo(peer.address);
      peer.address.book().gossip(book());
    }
    if (answering.size() + 1 < world.members.inService().size()
        && !world.has(PlantedFault.ASK_NO_SEEDS)) search(answering);
  }

  private void search(List<Machine> answering) {
    List<NodeId> reached = new ArrayList<>(Operator.IDS);
    for (Machine each : world.members.inService())
      if (each != machine && !answering.contains(each)) reached.remove(each.id);
    List<String> addresses = book().searchAddresses(descriptor(), seeds, reached);
    if (addresses.isEmpty()) return;
    for (Address peer : answeringAt(addresses.get(turn++ % addresses.size())))
      if (peer != this && !book().has(peer.descriptor())) peer.introduceTo(this);
  }

  private void introduceTo(Address other) {
    other
        .book()
        .meet(
            other.descriptor(),
            descriptor(),
            at -> other.answeringAt(at).stream().map(Address::descriptor).toList());
  }

  private List<Address> answeringAt(String wanted) {
    return world.members.all().stream()
        .filter(machine::isJoinedTo)
        .map(it -> it.address)
        .filter(it -> it.http.equals(wanted))
        .toList();
  }

  private SimulatedAddresses book() {
    if (book.isEmpty())
      book =
          Optional.of(
              new SimulatedAddresses(
                  ALL, Operator.IDS.stream().map(id -> descriptor(id, first(id), 0)).toList()));
    return book.get();
  }

  private NodeDescriptor descriptor() {
    return descriptor(machine.id, http, machine.startCount());
  }

  private static NodeDescriptor descriptor(NodeId id, String http, long starts) {
    return new NodeDescriptor(id, 100, "", http, "disk of " + id, starts);
  }

  private static String first(NodeId id) {
    return id + ":0";
  }
}
