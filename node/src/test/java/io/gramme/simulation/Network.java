package io.gramme.simulation;

import io.gramme.core.model.NodeId;
import java.util.HashSet;
import java.util.Set;
import java.util.function.ToIntBiFunction;

/**
 * The network between the nodes. It delays, loses, repeats and reorders messages, and it has
 * partitions.
 */
public final class Network {

  /**
   * The quality of the network.
   *
   * @param lossPerMille messages that are lost, per mille
   * @param doublePerMille messages that arrive twice, per mille
   * @param latePerMille messages that take up to {@code lateMillis}, per mille
   */
  public record Conditions(int lossPerMille, int doublePerMille, int latePerMille, int lateMillis) {
    public static final Conditions GOOD = new Conditions(0, 0, 0, 0);

    public boolean losesNothing() {
      return lossPerMille == 0;
    }
  }

  private record Link(NodeId from, NodeId to) {}

  private static final int USUAL_MILLIS = 8;

  private final Timeline timeline;
  private final RandomSource random;
  private final Set<Link> cut = new HashSet<>();
  private final Set<NodeId> isolated = new HashSet<>();
  private ToIntBiFunction<NodeId, NodeId> distanceMillis = (from, to) -> 0;
  private Conditions conditions = Conditions.GOOD;
  private long lastChangeMillis;

  public Network(Timeline timeline, RandomSource random) {
    this.timeline = timeline;
    this.random = random;
  }

  public void send(NodeId from, NodeId to, Runnable arrival) {
    boolean isSent = sendOnce(from, to, arrival);
    if (isSent && !from.equals(to) && random.chance(conditions.doublePerMille()))
      deliver(from, to, arrival);
  }

  /**
   * Sends a message that does not arrive twice.
   *
   * @return false if it is lost
   */
  public boolean sendOnce(NodeId from, NodeId to, Runnable arrival) {
    if (from.equals(to)) {
      timeline.after(0, arrival);
      return true;
    }
    if (!carries(from, to) || random.chance(conditions.lossPerMille())) return false;
    deliver(from, to, arrival);
    return true;
  }

  private void deliver(NodeId from, NodeId to, Runnable arrival) {
    boolean isLate = random.chance(conditions.latePerMille());
    int millis =
        isLate ? random.between(1, conditions.lateMillis()) : random.between(1, USUAL_MILLIS);
    timeline.after(
        millis + distanceMillis.applyAsInt(from, to),
        () -> {
          if (carries(from, to)) arrival.run();
        });
  }

  boolean carries(NodeId from, NodeId to) {
    if (from.equals(to)) return true;
    if (isolated.contains(from) || isolated.contains(to)) return false;
    return cut.isEmpty() || !cut.contains(new Link(from, to));
  }

  /** Whether both nodes can send to each other. */
  public boolean joins(NodeId one, NodeId other) {
    return carries(one, other) && carries(other, one);
  }

  public void cut(NodeId from, NodeId to) {
    if (!from.equals(to) && cut.add(new Link(from, to))) lastChangeMillis = timeline.nowMillis();
  }

  public void heal() {
    if (!cut.isEmpty()) lastChangeMillis = timeline.nowMillis();
    cut.clear();
  }

  /** Cuts a node off until {@link #connect}, whatever other splits begin and heal. */
  void isolate(NodeId node) {
    isolated.add(node);
  }

  void connect(NodeId node) {
    isolated.remove(node);
  }

  /** Adds a time to each message between some nodes and all others. */
  public void separate(Set<NodeId> some, int millis) {
    distanceMillis = (from, to) -> some.contains(from) == some.contains(to) ? 0 : millis;
  }

  public boolean isWhole() {
    return cut.isEmpty();
  }

  public Conditions conditions() {
    return conditions;
  }

  public void setConditions(Conditions next) {
    if (!next.equals(conditions)) lastChangeMillis = timeline.nowMillis();
    conditions = next;
  }

  /** When the network last became worse or better. */
  long lastChangeMillis() {
    return lastChangeMillis;
  }
}
