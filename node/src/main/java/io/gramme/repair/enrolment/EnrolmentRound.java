package io.gramme.repair.enrolment;

import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.repair.enrolment.EnrolmentEffect.AskForPromise;
import io.gramme.repair.enrolment.EnrolmentEffect.Await;
import io.gramme.repair.enrolment.EnrolmentEffect.Compare;
import io.gramme.repair.enrolment.EnrolmentEffect.WriteVoterEntry;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The protocol by which a replica gains its vote in the consensus rounds of a partition.
 *
 * <pre>
 *   begin ─► Asking ─all promises─► Comparing ─equal─► Writing ─synced─► Enrolled
 * </pre>
 *
 * <p>A replica without a voter entry may have given promises and votes that it no longer stores.
 * The round begins at least {@link #WAIT} after the last of them, when every phase that counted one
 * has ended. Each majority that included this replica also included another one, so the promises
 * and records of <i>all</i> others cover what is missing. The comparison follows the promises, and
 * the synced voter entry follows the comparison.
 *
 * <p>No failure ends the round: it repeats its request. A round holds for one ring stamp and one
 * content of the replica. {@link Enrolments} replaces it when either changes, and passes it only
 * the responses to its own requests. Repeated responses have no effect.
 */
public sealed interface EnrolmentRound {

  /** Longer than a phase of a consensus round, also if two monotonic clocks differ in speed. */
  Duration WAIT = Duration.ofSeconds(5);

  /** The time after which a request to a replica is repeated. */
  Duration RETRY = Duration.ofSeconds(1);

  /** The time after which the request for the comparison is repeated; that does not restart it. */
  Duration COMPARISON_RETRY = Duration.ofSeconds(5);

  /** The timer of the last {@link Await} has expired. */
  default Step<EnrolmentRound, EnrolmentEffect> onTimer() {
    return Step.to(this);
  }

  /** Another replica has returned its highest promise in the partition. */
  default Step<EnrolmentRound, EnrolmentEffect> onPromise(NodeId from, Floor promise) {
    return Step.to(this);
  }

  /** This replica was compared with all others since the request, and is equal. */
  default Step<EnrolmentRound, EnrolmentEffect> onCompared() {
    return Step.to(this);
  }

  /** The voter entry is synced, and so is everything that the comparison has stored. */
  default Step<EnrolmentRound, EnrolmentEffect> onWritten() {
    return Step.to(this);
  }

  /**
   * @param others the other replicas of all quorum groups, enrolled or not
   */
  static Step<EnrolmentRound, EnrolmentEffect> begin(List<NodeId> others) {
    return others.isEmpty()
        ? new Comparing(Floor.NONE).onTimer()
        : new Asking(List.copyOf(others), Floor.NONE).onTimer();
  }

  /**
   * Collects the highest promises of the other replicas.
   *
   * @param missing the replicas that have not responded; at least one
   * @param floor the highest promise so far
   */
  record Asking(List<NodeId> missing, Floor floor) implements EnrolmentRound {

    @Override
    public Step<EnrolmentRound, EnrolmentEffect> onTimer() {
      List<EnrolmentEffect> effects = new ArrayList<>();
      for (NodeId replica : missing) effects.add(new AskForPromise(replica));
      effects.add(new Await(RETRY));
      return Step.to(this, effects);
    }

    @Override
    public Step<EnrolmentRound, EnrolmentEffect> onPromise(NodeId from, Floor promise) {
      if (!missing.contains(from)) return Step.to(this);
      List<NodeId> remaining = missing.stream().filter(node -> !node.equals(from)).toList();
      Floor highest = floor.and(promise);
      return remaining.isEmpty()
          ? new Comparing(highest).onTimer()
          : Step.to(new Asking(remaining, highest));
    }
  }

  /** Waits for the comparison of this replica with all others. */
  record Comparing(Floor floor) implements EnrolmentRound {

    @Override
    public Step<EnrolmentRound, EnrolmentEffect> onTimer() {
      return Step.to(this, new Compare(), new Await(COMPARISON_RETRY));
    }

    @Override
    public Step<EnrolmentRound, EnrolmentEffect> onCompared() {
      return new Writing(floor).onTimer();
    }
  }

  /** Waits for the sync of the voter entry. */
  record Writing(Floor floor) implements EnrolmentRound {

    @Override
    public Step<EnrolmentRound, EnrolmentEffect> onTimer() {
      return Step.to(this, new WriteVoterEntry(floor), new Await(RETRY));
    }

    @Override
    public Step<EnrolmentRound, EnrolmentEffect> onWritten() {
      return Step.to(new Enrolled());
    }
  }

  /** The replica votes. */
  record Enrolled() implements EnrolmentRound {}
}
