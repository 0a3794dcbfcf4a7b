package io.gramme.request.coordination.write;

import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * The messages in flight of a {@link RoundSimulation}. A random one arrives next. Those between two
 * nodes may be lost or repeated. Those within a node arrive exactly once, unless its process ends.
 */
final class SimulatedNetwork {

  private record Message(NodeId at, boolean isLocal, int notBefore, Runnable effect) {}

  private final Random random;
  private final List<Message> inFlight = new ArrayList<>();
  private final Set<NodeId> down = new HashSet<>();
  private boolean isLossy = true;
  private int maxDelaySteps;
  private int now;

  SimulatedNetwork(Random random) {
    this.random = random;
  }

  /** Whether messages are lost and repeated from now on. */
  void setLossy(boolean lossy) {
    isLossy = lossy;
  }

  /** Slow messages wait for up to this number of steps. */
  void setMaxDelaySteps(int steps) {
    maxDelaySteps = steps;
  }

  /** Schedules an event at a node. Every tenth is slow. */
  void send(NodeId from, NodeId to, Runnable effect) {
    send(from, to, random.nextInt(10) == 0, effect);
  }

  void send(NodeId from, NodeId to, boolean isSlow, Runnable effect) {
    int delay = isSlow ? random.nextInt(maxDelaySteps + 1) : 0;
    inFlight.add(new Message(to, from.equals(to), now + delay, effect));
  }

  /** Ends the process of a node. Messages to it are lost until it starts. */
  void stop(NodeId node) {
    down.add(node);
    inFlight.removeIf(message -> message.isLocal() && message.at().equals(node));
  }

  void start(NodeId node) {
    down.remove(node);
  }

  Set<NodeId> down() {
    return down;
  }

  void nextStep() {
    now++;
  }

  void deliverAny() {
    if (inFlight.isEmpty()) return;
    int any = random.nextInt(inFlight.size());
    if (inFlight.get(any).notBefore() > now) return;
    Message next = inFlight.remove(any);
    boolean isAtRisk = isLossy && !next.isLocal();
    if (down.contains(next.at()) || isAtRisk && random.nextInt(10) == 0) return;
    next.effect().run();
    if (isAtRisk && random.nextInt(10) == 0) inFlight.add(next);
  }

  /** Delivers all messages, and those that they cause. */
  void deliverAll() {
    for (; !inFlight.isEmpty(); nextStep()) deliverAny();
  }
}
