package io.gramme.repair.reaping;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.repair.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Runs one {@link MarkRound} for several reaping rounds of a node. Not thread-safe.
 *
 * <p>A mark serves only the rounds that had all their confirmations before it began. A later round
 * waits for the next one: a disk could have stored the running mark, and not yet the tombstones.
 */
final class SharedMarks {

  /** Receives the result for a reaping round, once. That round may have stopped. */
  interface Listener {
    void ended(long round, boolean isAgreed);
  }

  /**
   * The nodes that must store the mark of a round. Rounds share a mark only if this is equal.
   *
   * @param epoch of the round's ring
   * @param members at their addresses of the round's beginning
   */
  record Audience(SortedSet<NodeId> participants, long epoch, RunningReaps.Members members) {

    static Audience of(ReapRunner.Request request) {
      return new Audience(
          new TreeSet<>(request.plan().participants()),
          request.ring().version().epoch(),
          request.members());
    }
  }

  private final Host host;
  private final Duration timeout;
  private final Listener listener;
  private final ActorRef<ReapMarks.MarkStored> replies;
  private final Map<Audience, List<Long>> waiting = new LinkedHashMap<>();
  private final Map<Long, Running> running = new HashMap<>();
  private long lastNumber;

  /**
   * @param timeout for the replies of each step
   */
  SharedMarks(Host host, Duration timeout, Listener listener) {
    this.host = host;
    this.timeout = timeout;
    this.listener = listener;
    this.replies = host.replyTo(ReapMarks.MarkStored.class, this::onMarkStored);
  }

  /** A round has all its confirmations, and waits for the next {@link #begin}. */
  void add(long round, Audience audience) {
    waiting.computeIfAbsent(audience, first -> new ArrayList<>()).add(round);
  }

  /** Begins the marks of all waiting rounds. */
  void begin() {
    for (Audience audience : List.copyOf(waiting.keySet())) {
      var mark = new Running(++lastNumber, audience, waiting.remove(audience));
      running.put(mark.number, mark);
      mark.ask();
    }
  }

  /** Ends all marks without a result, because their rounds have stopped. */
  void stop() {
    waiting.clear();
    running.values().forEach(host::cancelTimer);
    running.clear();
  }

  private void onMarkStored(ReapMarks.MarkStored reply) {
    Running mark = running.get(reply.request());
    if (mark != null) mark.onMarkStored(reply);
  }

  /** One mark. It is the key of its only timer. */
  private final class Running {

    private final long number;
    private final Audience audience;
    private final List<Long> rounds;
    private MarkRound round;

    Running(long number, Audience audience, List<Long> rounds) {
      this.number = number;
      this.audience = audience;
      this.rounds = rounds;
      this.round = MarkRound.begin(Set.copyOf(audience.participants()), host.node().nowMillis());
    }

    /** A later ring can have a member that this mark does not reach. */
    void onMarkStored(ReapMarks.MarkStored reply) {
      if (reply.ringEpoch() > audience.epoch()) {
        end(false);
        return;
      }
      ReapMark asked = round.asked();
      round = round.onMarked(reply.from(), new ReapMark(reply.stored(), reply.agreed()));
      if (round.isAgreed()) end(true);
      else if (!round.asked().equals(asked)) ask();
    }

    void ask() {
      host.startTimer(this, timeout, () -> end(false));
      ReapMark mark = round.asked();
      var store = new ReapMarks.StoreMark(number, mark.stored(), mark.agreed(), replies);
      for (NodeId member : audience.participants())
        audience.members().marks().accept(member, store);
    }

    private void end(boolean isAgreed) {
      running.remove(number);
      host.cancelTimer(this);
      for (long each : rounds) listener.ended(each, isAgreed);
    }
  }
}
