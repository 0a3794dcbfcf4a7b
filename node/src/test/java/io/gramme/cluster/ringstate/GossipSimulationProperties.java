package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.founded;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Nodes that exchange gossip messages. Some messages are lost, repeated or late. */
class GossipSimulationProperties {

  private static final int SECONDS_OF_TROUBLE = 30;
  private static final int SECONDS_TO_HEAL = 60;

  /** A message in transit. */
  private record Envelope(int from, int to, GossipMessage message) {}

  @Property(tries = 200)
  void allStatesBecomeEqualAfterFaults(@ForAll long seed) {
    World world = new World(seed);
    for (int i = 0; i < SECONDS_OF_TROUBLE; i++) world.second(true);
    for (int i = 0; i < SECONDS_TO_HEAL; i++) world.second(false);
    Set<RingDigest> digests =
        Arrays.stream(world.states).map(RingState::digest).collect(Collectors.toSet());
    assertThat(digests).hasSize(1);
    assertThat(world.inTransit).as("exchanges end when the states are equal").isEmpty();
  }

  /** Nodes without a ring are included; they receive the whole state. */
  @Property(tries = 100)
  void threeMessagesSynchronizeTwoStates(@ForAll long seed) {
    Random random = new Random(seed);
    RingState ann = founded(ANN, BOB, CAT);
    RingState bob = random.nextInt(4) == 0 ? RingState.BLANK : ann;
    for (int i = random.nextInt(6); i > 0; i--) {
      ann = ann.merge(RingStateProperties.randomChange(ann, random));
    }
    for (int i = bob.isBlank() ? 0 : random.nextInt(6); i > 0; i--) {
      bob = bob.merge(RingStateProperties.randomChange(bob, random));
    }
    GossipMessage message = GossipMessage.opening(ann);
    for (int turn = 0; turn < GossipMessage.MAX_TURNS; turn++) {
      boolean isToBob = turn % 2 == 0;
      RingState reader = (isToBob ? bob : ann).merge(message.delta());
      if (isToBob) bob = reader;
      else ann = reader;
      if (message.reply(reader).isEmpty()) break;
      message = message.reply(reader).get();
    }
    assertThat(bob.digest()).isEqualTo(ann.digest());
  }

  private static final class World {
    final Random random;
    final RingState[] states;
    final List<Envelope> inTransit = new ArrayList<>();
    private boolean isTroubled;

    World(long seed) {
      random = new Random(seed);
      states = new RingState[3 + random.nextInt(5)];
      Arrays.fill(states, RingState.BLANK);
      states[0] = founded(ANN, BOB, CAT);
      states[1] = states[0];
    }

    void second(boolean hasFaults) {
      isTroubled = hasFaults;
      for (int i = 0; i < states.length; i++) {
        if (hasFaults && !states[i].isBlank() && random.nextInt(8) == 0) decide(i);
        int peer = random.nextInt(states.length);
        if (peer != i) send(new Envelope(i, peer, GossipMessage.opening(states[i])));
      }
      while (!inTransit.isEmpty()) {
        Envelope next = inTransit.remove(random.nextInt(inTransit.size()));
        if (hasFaults && random.nextInt(3) == 0) continue;
        if (hasFaults && random.nextInt(5) == 0) inTransit.add(next);
        read(next);
      }
    }

    /** A node commits, publishes progress, moves or stages a change, and broadcasts it. */
    private void decide(int node) {
      RingDelta delta = RingStateProperties.randomChange(states[node], random);
      states[node] = states[node].merge(delta);
      for (int peer = 0; peer < states.length; peer++) {
        if (peer != node)
          send(new Envelope(node, peer, GossipMessage.broadcast(states[node], delta)));
      }
    }

    private void read(Envelope message) {
      RingState state = states[message.to()].merge(message.message().delta());
      states[message.to()] = state;
      message
          .message()
          .reply(state)
          .ifPresent(reply -> send(new Envelope(message.to(), message.from(), reply)));
    }

    private void send(Envelope message) {
      if (inTransit.size() < 10_000 || !isTroubled) inTransit.add(message);
    }
  }
}
