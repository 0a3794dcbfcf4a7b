package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.PeerEndpoints;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.core.ring.plan.Change;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.PlanProblem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Decides how a command changes the {@link RingState} of this node, or why it is rejected.
 *
 * @param self this node
 */
record RingRules(NodeDescriptor self) {

  /** The highest number of staged changes, so that operators can read a plan. */
  static final int MAX_STAGED = 256;

  /** The words by which {@link MemberSearch} recognizes a refusal of {@link #meet}. */
  static final String BELONGS_TO_ANOTHER_RING = " belongs to another ring";

  /** The result of a command. */
  sealed interface Decision {}

  /** Merge this delta. */
  record Accept(RingDelta delta) implements Decision {}

  /** Reject the command, for these reasons. */
  record Refuse(List<String> reasons) implements Decision {

    static Refuse because(String reason) {
      return new Refuse(List.of(reason));
    }
  }

  Decision create(RingState state, List<NodeDescriptor> descriptors, int partitions, int replicas) {
    if (!state.isBlank()) return Refuse.because("node " + self.id() + " already has a ring");
    if (descriptors.stream().noneMatch(each -> each.id().equals(self.id())))
      return Refuse.because("the new ring must contain node " + self.id());
    AddressBook addresses =
        AddressBook.of(descriptors, NodeDescriptor::id, NodeDescriptor::address);
    try {
      RingVersion first =
          RingVersion.first(
              descriptors.stream().map(NodeDescriptor::member).toList(), partitions, replicas);
      return new Accept(
          RingDelta.about(RingState.identityOfNew(first, addresses)).with(first).with(addresses));
    } catch (IllegalArgumentException e) {
      return Refuse.because(e.getMessage());
    }
  }

  Decision adopt(RingState state, byte[] bytes) {
    try {
      RingSnapshot snapshot = RingSnapshot.of(bytes);
      if (state.isBlank() && !snapshot.contains(self.id()))
        return Refuse.because("the ring does not contain node " + self.id());
      if (state.identity().excludes(snapshot.delta().identity()))
        return Refuse.because("node " + self.id() + " has another ring, " + state.identity());
      return new Accept(snapshot.delta());
    } catch (MalformedBytesException e) {
      return Refuse.because(e.getMessage());
    }
  }

  /**
   * Checks whether a node with a new address belongs to this ring, by the bytes of its snapshot.
   */
  Decision meet(RingState state, NodeDescriptor member, byte[] bytes) {
    if (state.isBlank()) return Refuse.because("node " + self.id() + " has no ring");
    try {
      RingDelta delta = RingSnapshot.of(bytes).delta();
      if (state.identity().excludes(delta.identity()))
        return Refuse.because(
            "node "
                + member.id()
                + " at "
                + member.http()
                + BELONGS_TO_ANOTHER_RING
                + state.identity().remedyBeside(delta.identity()));
      return new Accept(delta.with(delta.addresses().with(member.id(), member.address())));
    } catch (MalformedBytesException e) {
      return Refuse.because(e.getMessage());
    }
  }

  /** Stages a change. If it adds a node, the state must contain the node's address. */
  Decision stage(RingState state, Change change, long nowMillis) {
    Optional<NodeId> newcomer = StagedChanges.newcomerOf(change);
    if (newcomer.isPresent() && state.addresses().of(newcomer.get()).isEmpty())
      return Refuse.because("the address of node " + newcomer.get() + " is unknown");
    return stage(state, change, RingDelta.about(state.root()), nowMillis);
  }

  Decision stageNewcomer(
      RingState state,
      Change change,
      NodeDescriptor newcomer,
      MemberSupport support,
      long nowMillis) {
    if (StagedChanges.newcomerOf(change).filter(newcomer.id()::equals).isEmpty())
      return Refuse.because("the change does not add node " + newcomer.id());
    return stage(state, change, withAddress(state, newcomer).delta().with(support), nowMillis);
  }

  private Decision stage(RingState state, Change change, RingDelta ofNewcomer, long nowMillis) {
    Optional<String> objection = objection(state, change);
    if (objection.isPresent()) return Refuse.because(objection.get());
    StagedChanges staged = state.staged().with(change, nowMillis, self.id());
    return new Accept(ofNewcomer.with(staged));
  }

  private static Optional<String> objection(RingState state, Change change) {
    Optional<Ring> ring = state.ring();
    if (ring.isEmpty()) return Optional.of("there is no ring yet: create one, or join one");
    NodeId subject = change.subject();
    if (!appliesTo(ring.get(), change)) return Optional.of(noMember(ring.get(), subject));
    Optional<NodeId> newcomer = StagedChanges.newcomerOf(change);
    if (newcomer.filter(ring.get()::isMember).isPresent())
      return Optional.of("node " + newcomer.get() + " is already a member of the ring");
    Map<NodeId, StagedChanges.Entry> others = new HashMap<>(state.staged().changes());
    others.remove(subject);
    for (StagedChanges.Entry other : others.values()) {
      if (newcomer.isPresent() && StagedChanges.newcomerOf(other.change()).equals(newcomer))
        return Optional.of("another staged change already adds node " + newcomer.get());
    }
    return others.size() < MAX_STAGED
        ? Optional.empty()
        : Optional.of(
            MAX_STAGED + " changes are staged, which is the limit: commit or clear them first");
  }

  /** A leaving node can only be removed: it has no partitions that a change could affect. */
  private static boolean appliesTo(Ring ring, Change change) {
    return change instanceof Change.Join
        || ring.isMember(change.subject())
        || change instanceof Change.ForceRemove && ring.isLeaving(change.subject());
  }

  private static String noMember(Ring ring, NodeId node) {
    return ring.isLeaving(node)
        ? "node " + node + " is leaving already. If it is lost, use force-remove " + node
        : "node " + node + " is not a member of the ring";
  }

  Decision clear(RingState state, long nowMillis) {
    if (state.isBlank()) return Refuse.because("there is no ring yet");
    return new Accept(
        RingDelta.about(state.root()).with(state.staged().withdrawn(nowMillis, self.id())));
  }

  /**
   * Commits a plan if it is still valid. The ring or the staged changes can have changed while the
   * plan waited for the reports of the nodes.
   *
   * @param checked the id of the plan that the operator has checked
   */
  Decision commit(
      RingState state, MembershipPlan plan, RingId checked, boolean force, long nowMillis) {
    boolean isCurrent =
        state.ring().filter(ring -> ring.version().equals(plan.current())).isPresent()
            && state.staged().inOrder().equals(plan.staged())
            && (force || !hasOwnTransferEnded(state, plan));
    if (!isCurrent || !plan.id().equals(checked))
      return Refuse.because(
          "plan " + checked + " is outdated: check the current plan, then commit it");
    if (!plan.mayBeCommitted(force))
      return new Refuse(plan.problems().stream().map(PlanProblem::message).toList());
    RingVersion version = plan.commit(self.id(), nowMillis, force);
    // A member with unknown features would stop renewals and sorted sets at the receiver.
    return new Accept(RingDelta.about(state.root()).with(version).with(state.support()));
  }

  /** The check of the {@link Arbiter}, for a commit at the node of a take-back. */
  private boolean hasOwnTransferEnded(RingState state, MembershipPlan plan) {
    return plan.takeBack()
        .filter(it -> it.node().equals(self.id()))
        .filter(it -> it.isOutdated(state.ring().orElseThrow(), plan.target()))
        .isPresent();
  }

  /**
   * Sets the transfer progress of this node. A merge ignores it if {@code of} is not the current
   * version.
   */
  Accept publish(RingState state, RingId of, int partition, TransferProgress reached) {
    return new Accept(
        RingDelta.about(state.root())
            .with(RingProgress.none(of).with(partition, self.id(), reached)));
  }

  /** Checks the identity of a node by its address. */
  AddressBook.IdentityCheck checkIdentity(RingState state, NodeDescriptor descriptor) {
    if (!descriptor.id().equals(self.id())) return state.addresses().checkIdentity(descriptor);
    return descriptor.address().equals(self.address())
        ? new AddressBook.Accepted()
        : new AddressBook.Stale(new AddressBook.Moved(self.address()).message(descriptor));
  }

  /**
   * Whether this node may merge a delta. A node without a ring only accepts a ring that contains
   * it.
   */
  boolean mayMerge(RingState state, RingDelta delta) {
    if (!state.isBlank() || delta.versions().isEmpty()) return true;
    return state.merge(delta).ring().filter(this::isParticipant).isPresent();
  }

  private boolean isParticipant(Ring ring) {
    return ring.participants().contains(self.id());
  }

  /** Whether peers have accepted this node, but the state lacks its current address. */
  boolean needsOwnAddress(RingState state, PeerAcceptance acceptance) {
    boolean isAccepted = acceptance.isAccepted() || isAlone(state);
    return isAccepted
        && state.ring().filter(this::isParticipant).isPresent()
        && state.addresses().wants(self.id(), self.address());
  }

  private boolean isAlone(RingState state) {
    return state.ring().filter(ring -> ring.participants().equals(Set.of(self.id()))).isPresent();
  }

  /** Stores the address of an accepted node. */
  Accept withAddress(RingState state, NodeDescriptor descriptor) {
    return new Accept(
        RingDelta.about(state.root())
            .with(AddressBook.EMPTY.with(descriptor.id(), descriptor.address())));
  }

  /**
   * The features in the answers of peers that the state lacks; empty if there are none. Only
   * accepted directories count, because the start count of another could hide those of a member.
   */
  Optional<RingDelta> newSupport(RingState state, Collection<ProbeAnswer> answers) {
    List<ProbeAnswer> accepted =
        answers.stream().filter(state.addresses()::hasDirectoryOf).toList();
    MemberSupport unknown = MemberSupport.of(accepted, state.identity()).beyond(state.support());
    return Optional.of(RingDelta.about(state.root()).with(unknown)).filter(it -> !it.isEmpty());
  }

  /** The reason why another start of this node is the valid one, if there is one. */
  Optional<String> laterStart(RingState state) {
    boolean hasLaterStart =
        state.addresses().of(self.id()).filter(a -> a.compareTo(self.address()) > 0).isPresent();
    if (!hasLaterStart) return Optional.empty();
    return state.addresses().checkIdentity(self) instanceof AddressBook.Stale stale
        ? Optional.of(stale.message())
        : Optional.empty();
  }

  /** Whether the ring has accepted this start. */
  boolean hasOwnAddress(RingState state) {
    return state.addresses().of(self.id()).filter(self.address()::equals).isPresent();
  }

  /**
   * The start count that this node has to exceed before the ring can accept it; empty if there is
   * none. Counts follow the clocks, so a wrong one makes an earlier start look later. With a higher
   * count, the node still displaces no process that responds.
   *
   * @param hosts participants of the ring that this node wants to join
   */
  OptionalLong startToExceed(RingState state, PeerAcceptance acceptance, AddressBook hosts) {
    if (acceptance.isDuplicate()) return OptionalLong.empty();
    AddressBook known = state.isBlank() ? hosts : state.addresses();
    List<String> objections = new ArrayList<>(acceptance.objections().values());
    if (known.checkIdentity(self) instanceof AddressBook.Stale stale)
      objections.add(stale.message());
    return objections.stream().flatMapToLong(it -> AddressBook.Stale.knownStart(it).stream()).max();
  }

  /**
   * The nodes to probe.
   *
   * @param hosts participants of the ring that this node wants to join
   */
  PeerEndpoints endpoints(RingState state, PeerAcceptance acceptance, AddressBook hosts) {
    Optional<Ring> ring = state.ring();
    if (ring.isEmpty())
      return new PeerEndpoints(
          RingIdentity.NONE, 0, 0, endpoints(hosts, hosts.entries().keySet()), Map.of(), false);
    Set<NodeId> all = ring.get().participants();
    Map<NodeId, String> participants = endpoints(state.addresses(), all);
    Map<NodeId, String> guests = endpoints(state.addresses(), state.addresses().entries().keySet());
    guests.keySet().removeAll(participants.keySet());
    boolean isAccepted = isAlone(state) || acceptance.isAccepted() && laterStart(state).isEmpty();
    return new PeerEndpoints(
        state.identity(),
        ring.get().version().epoch(),
        all.size(),
        participants,
        guests,
        isParticipant(ring.get()) && isAccepted);
  }

  private Map<NodeId, String> endpoints(AddressBook book, Set<NodeId> nodes) {
    Map<NodeId, String> endpoints = new HashMap<>();
    for (NodeId node : nodes) {
      if (!node.equals(self.id()))
        book.of(node).ifPresent(address -> endpoints.put(node, address.http()));
    }
    return endpoints;
  }

  /** Whether this node is restored, and has the address that it had in its backup. */
  boolean isRestoredInPlace(RingState state) {
    return state.addresses().of(self.id()).filter(self.address().inherited()::equals).isPresent();
  }

  /**
   * The membership status of this node.
   *
   * @param waiting what a node without a ring waits for, for operators
   */
  MembershipStatus membershipStatus(RingState state, PeerAcceptance acceptance, String waiting) {
    Optional<String> refusal = laterStart(state).or(acceptance::refusal);
    if (refusal.isPresent())
      return new MembershipStatus(MembershipStatus.Kind.REFUSED, refusal.get());
    Optional<Ring> ring = state.ring();
    if (ring.isEmpty()) return new MembershipStatus(MembershipStatus.Kind.NO_RING, waiting);
    return isParticipant(ring.get())
        ? new MembershipStatus(MembershipStatus.Kind.MEMBER, "")
        : new MembershipStatus(
            MembershipStatus.Kind.NOT_A_MEMBER,
            "node "
                + self.id()
                + " is not a member of the ring; join or resize sets its data aside, and makes it a new node");
  }
}
