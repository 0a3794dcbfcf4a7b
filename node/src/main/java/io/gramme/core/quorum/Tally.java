package io.gramme.core.quorum;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Counts the answers to one request and determines when the result is final.
 *
 * <p>It counts slots, one per replica of the key. The primary of a slot fills it or, if the primary
 * does not answer, a fallback (Dynamo §4.6, sloppy quorum). A slot counts once: a late primary and
 * its fallback are not two replicas. Only the answer of the primary itself counts as one of a
 * primary.
 *
 * <p>While a partition moves, two groups of slots must each reach the quorum (joint consensus of
 * Raft, Ongaro and Ousterhout 2014, §6). Requests that count only one of the groups then overlap
 * with those that count both. A slot may be in both groups and counts in both.
 *
 * @param needs counts that each group must reach
 * @param slots slots in the order of the preference list
 * @param groups slots that are counted together; at least one group
 */
public record Tally(List<Need> needs, List<Slot> slots, List<Group> groups) {

  /** The state of the request. */
  public enum Status {
    PENDING,
    REACHED,
    OUT_OF_REACH
  }

  /**
   * Slots that are counted together.
   *
   * @param slots distinct slot numbers; at least one
   */
  public record Group(List<Integer> slots) {

    private static final int MAX_CACHED = 32;

    /** One group of all slots, for each usual number of slots. Almost every request uses one. */
    private static final List<List<Group>> CACHED =
        IntStream.rangeClosed(1, MAX_CACHED).mapToObj(Group::create).toList();

    public Group {
      slots = List.copyOf(slots);
      if (slots.isEmpty()) throw new IllegalArgumentException("a group needs at least one slot");
    }

    /**
     * A single group of all slots.
     *
     * @param slots number of slots; at least 1
     */
    public static List<Group> ofAll(int slots) {
      return slots >= 1 && slots <= MAX_CACHED ? CACHED.get(slots - 1) : create(slots);
    }

    private static List<Group> create(int slots) {
      return List.of(new Group(IntStream.range(0, slots).boxed().toList()));
    }

    public int size() {
      return slots.size();
    }
  }

  /** The state of a slot's primary. */
  public enum PrimaryState {
    ASKED,
    AGREED,
    FAILED
  }

  /**
   * The state of one slot.
   *
   * @param fallbacksInFlight number of fallbacks that were asked and have not answered
   * @param hasAnswer whether the primary or a fallback answered successfully
   * @param isDurable whether the primary or a fallback stored the write durably
   */
  public record Slot(
      PrimaryState state, int fallbacksInFlight, boolean hasAnswer, boolean isDurable) {

    private static final Slot ASKED = new Slot(PrimaryState.ASKED, 0, false, false);

    /** Whether another answer may arrive for this slot. */
    public boolean isOpen() {
      return state == PrimaryState.ASKED || fallbacksInFlight > 0;
    }
  }

  /**
   * A count that must be reached.
   *
   * @param required at least 0
   */
  public record Need(Requirement requirement, int required) {

    public Need {
      if (required < 0) throw new IllegalArgumentException(requirement + " of " + required);
    }
  }

  /** A count that was not reached. */
  public record Shortfall(Requirement requirement, int got, int required) {}

  public Tally {
    needs = List.copyOf(needs);
    slots = List.copyOf(slots);
    groups = List.copyOf(groups);
    if (groups.isEmpty()) throw new IllegalArgumentException("a tally needs at least one group");
  }

  /**
   * A tally in which all primaries are asked, no node has answered, and all slots form one group.
   */
  public static Tally of(List<Need> needs, int slots) {
    return of(needs, slots, Group.ofAll(slots));
  }

  /**
   * A tally in which all primaries are asked and no node has answered. A need that is larger than a
   * group is reduced to the group's size. The largest group keeps the need, because its size is the
   * number of replicas.
   */
  public static Tally of(List<Need> needs, int slots, List<Group> groups) {
    List<Slot> asked = new ArrayList<>(slots);
    for (int i = 0; i < slots; i++) asked.add(Slot.ASKED);
    return new Tally(needs, asked, groups);
  }

  /**
   * The primary answered successfully, possibly after it had been recorded as failed.
   *
   * @param isDurable whether the primary also stored the write durably
   */
  public Tally agree(int slot, boolean isDurable) {
    Slot it = slots.get(slot);
    if (it.state() == PrimaryState.AGREED) return this;
    return with(
        slot,
        new Slot(PrimaryState.AGREED, it.fallbacksInFlight(), true, it.isDurable() || isDurable));
  }

  /** The primary rejected the request or is unreachable. */
  public Tally fail(int slot) {
    Slot it = slots.get(slot);
    if (it.state() != PrimaryState.ASKED) return this;
    return with(
        slot,
        new Slot(PrimaryState.FAILED, it.fallbacksInFlight(), it.hasAnswer(), it.isDurable()));
  }

  /** The primary is asked although it had failed. */
  public Tally retry(int slot) {
    Slot it = slots.get(slot);
    if (it.state() != PrimaryState.FAILED) return this;
    return with(
        slot, new Slot(PrimaryState.ASKED, it.fallbacksInFlight(), it.hasAnswer(), it.isDurable()));
  }

  /** A fallback is asked in place of the primary. */
  public Tally askFallback(int slot) {
    Slot it = slots.get(slot);
    return with(
        slot, new Slot(it.state(), it.fallbacksInFlight() + 1, it.hasAnswer(), it.isDurable()));
  }

  /** A fallback answered successfully. The caller counts each fallback once. */
  public Tally fallbackAgrees(int slot, boolean isDurable) {
    Slot it = slots.get(slot);
    int inFlight = Math.max(0, it.fallbacksInFlight() - 1);
    return with(slot, new Slot(it.state(), inFlight, true, it.isDurable() || isDurable));
  }

  /** A fallback rejected the request or is unreachable. The caller counts each fallback once. */
  public Tally fallbackFails(int slot) {
    Slot it = slots.get(slot);
    int inFlight = Math.max(0, it.fallbacksInFlight() - 1);
    return with(slot, new Slot(it.state(), inFlight, it.hasAnswer(), it.isDurable()));
  }

  public Status status() {
    boolean allReached = true;
    for (Need need : needs) {
      for (Group group : groups) {
        int got = got(need.requirement(), group);
        int required = required(need, group);
        if (got >= required) continue;
        if (got + possible(need.requirement(), group) < required) return Status.OUT_OF_REACH;
        allReached = false;
      }
    }
    return allReached ? Status.REACHED : Status.PENDING;
  }

  /**
   * Whether a quorum that is reached should wait for primaries. It overlaps with other quorums only
   * if reliable primaries form it. So it waits if other answers have counted, as long as prompt
   * primaries can replace them.
   *
   * @param isReliable whether the answer of a slot's primary reflects all that it has acknowledged
   * @param isPrompt whether a slot's primary is expected to answer soon
   */
  public boolean awaitsPrimaries(IntPredicate isReliable, IntPredicate isPrompt) {
    boolean awaits = false;
    for (Need need : needs) {
      if (need.requirement().counted == Requirement.Counted.DURABLE) continue;
      for (Group group : groups) {
        int missing = required(need, group) - count(group, PrimaryState.AGREED, isReliable);
        if (missing <= 0) continue;
        if (count(group, PrimaryState.ASKED, isPrompt) < missing) return false;
        awaits = true;
      }
    }
    return awaits;
  }

  private int count(Group group, PrimaryState state, IntPredicate isCounted) {
    int count = 0;
    for (int slot : group.slots())
      if (slots.get(slot).state() == state && isCounted.test(slot)) count++;
    return count;
  }

  /** Whether any node that was asked may still answer. */
  public boolean isOpen() {
    for (Slot slot : slots) if (slot.isOpen()) return true;
    return false;
  }

  /** The first need that some group has not reached, with the group's current count. */
  public Optional<Shortfall> shortfall() {
    for (Need need : needs) {
      for (Group group : groups) {
        int got = got(need.requirement(), group);
        int required = required(need, group);
        if (got < required) return Optional.of(new Shortfall(need.requirement(), got, required));
      }
    }
    return Optional.empty();
  }

  /**
   * The first need that some group can no longer reach, with the highest count that the group can
   * still reach.
   */
  public Optional<Shortfall> outOfReach() {
    for (Need need : needs) {
      for (Group group : groups) {
        int max = got(need.requirement(), group) + possible(need.requirement(), group);
        int required = required(need, group);
        if (max < required) return Optional.of(new Shortfall(need.requirement(), max, required));
      }
    }
    return Optional.empty();
  }

  private int required(Need need, Group group) {
    if (need.required() <= group.size()) return need.required();
    for (Group other : groups) if (other.size() > group.size()) return group.size();
    return need.required();
  }

  private int got(Requirement requirement, Group group) {
    int count = 0;
    for (int slot : group.slots()) if (isMet(slots.get(slot), requirement)) count++;
    return count;
  }

  private int possible(Requirement requirement, Group group) {
    int count = 0;
    for (int i : group.slots()) {
      Slot slot = slots.get(i);
      if (!isMet(slot, requirement) && isPossible(slot, requirement)) count++;
    }
    return count;
  }

  private static boolean isMet(Slot slot, Requirement requirement) {
    return switch (requirement.counted) {
      case ANSWERS -> slot.hasAnswer();
      case PRIMARIES -> slot.state() == PrimaryState.AGREED;
      case DURABLE -> slot.isDurable();
    };
  }

  private static boolean isPossible(Slot slot, Requirement requirement) {
    return switch (requirement.counted) {
      case ANSWERS, DURABLE -> slot.isOpen();
      case PRIMARIES -> slot.state() == PrimaryState.ASKED;
    };
  }

  private Tally with(int slot, Slot changed) {
    List<Slot> all = new ArrayList<>(slots);
    all.set(slot, changed);
    return new Tally(needs, all, groups);
  }
}
