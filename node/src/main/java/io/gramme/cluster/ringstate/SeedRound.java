package io.gramme.cluster.ringstate;

import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Decides how a node without a ring joins the ring of a seed. It asks the seeds in turn. If the
 * ring of a seed contains this node, the node adopts it. Otherwise the node asks one seed to stage
 * its join, and waits for an operator. A second request could undo the operator's {@code clear}, so
 * it follows only if the first has staged nothing.
 *
 * @param self this node
 * @param seeds the HTTP addresses, {@code host:port}
 * @param join the progress of the request to stage this node
 * @param next the number of requests so far
 */
record SeedRound(NodeId self, List<String> seeds, Join join, int next) {

  /** The progress of the request to stage this node. */
  enum Join {
    NOT_STAGED,
    ASKING,
    /** The seed may have staged the node. */
    UNANSWERED,
    STAGED
  }

  private static final String WAITING =
      "the join of this node was staged: an operator must commit the plan";

  SeedRound {
    seeds = List.copyOf(seeds);
  }

  static SeedRound of(NodeId self, List<String> seeds) {
    return new SeedRound(self, seeds, Join.NOT_STAGED, 0);
  }

  /** It is time to ask the next seed. */
  Step<SeedRound, Effect> onTurn() {
    if (seeds.isEmpty()) return Step.to(this);
    return Step.to(
        new SeedRound(self, seeds, join, next + 1),
        new RequestSnapshot(seeds.get(Math.floorMod(next, seeds.size()))));
  }

  /** A seed has answered; {@code bytes} is empty if it has no ring. */
  Step<SeedRound, Effect> onSnapshot(String seed, Optional<byte[]> bytes) {
    if (bytes.isEmpty())
      return Step.to(this, new ReportStatus("seed " + seed + " has no ring, or does not answer"));
    try {
      RingSnapshot snapshot = RingSnapshot.of(bytes.get());
      if (snapshot.contains(self)) return Step.to(this, new Adopt(bytes.get()));
      return onHosts(seed, snapshot.delta().addresses());
    } catch (MalformedBytesException e) {
      return Step.to(
          this, new ReportStatus("the ring of seed " + seed + " is unreadable: " + e.getMessage()));
    }
  }

  /** A ring has the address of a node that is not a participant only while it is staged. */
  private Step<SeedRound, Effect> onHosts(String seed, AddressBook hosts) {
    Effect useHosts = new UseRingHosts(hosts);
    if (join == Join.ASKING) return Step.to(this, useHosts);
    if (join == Join.STAGED || join == Join.UNANSWERED && hosts.of(self).isPresent())
      return Step.to(with(Join.STAGED), useHosts, new ReportStatus(WAITING));
    return Step.to(with(Join.ASKING), useHosts, new AskToStage(seed));
  }

  /** A seed has answered the request to stage this node. */
  Step<SeedRound, Effect> onReply(String seed, SeedClient.Reply reply) {
    if (reply instanceof SeedClient.Refused refused)
      return Step.to(
          with(Join.NOT_STAGED),
          new ReportStatus("seed " + seed + " rejects this node: " + refused.message()));
    if (!(reply instanceof SeedClient.Staged))
      return Step.to(with(Join.UNANSWERED), new ReportStatus("seed " + seed + " does not answer"));
    return Step.to(with(Join.STAGED), new ReportStatus(WAITING));
  }

  private SeedRound with(Join other) {
    return new SeedRound(self, seeds, other, next);
  }

  /** The effects that the actor performs. */
  sealed interface Effect {
    void performOn(Shell shell);
  }

  /** Requests the ring of a seed. */
  record RequestSnapshot(String seed) implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.requestSnapshot(seed);
    }
  }

  /** Asks a seed to stage this node's join. */
  record AskToStage(String seed) implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.askToStage(seed);
    }
  }

  /** Adopts a ring that contains this node. */
  record Adopt(byte[] snapshot) implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.adopt(snapshot);
    }
  }

  /** Probes the participants of the ring that this node wants to join. */
  record UseRingHosts(AddressBook hosts) implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.useRingHosts(hosts);
    }
  }

  /** Reports the status for operators. */
  record ReportStatus(String message) implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.reportStatus(message);
    }
  }

  /** One method per effect, so that a new effect does not compile until every shell performs it. */
  interface Shell {
    void requestSnapshot(String seed);

    void askToStage(String seed);

    void adopt(byte[] snapshot);

    void useRingHosts(AddressBook hosts);

    void reportStatus(String message);
  }
}
