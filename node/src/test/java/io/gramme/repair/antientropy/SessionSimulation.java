package io.gramme.repair.antientropy;

import io.gramme.core.machine.Step;
import io.gramme.repair.antientropy.SessionEffect.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntConsumer;

/** A session on one thread. Questions and replies can be late, repeated or lost. */
final class SessionSimulation implements Shell {

  private record Letter(long call, Side side, Question question) {}

  private final MemoryReplica here;
  private final MemoryReplica there;
  private final Random random;
  private final double loss;
  private final List<Letter> letters = new ArrayList<>();
  private final List<SessionOutcome> outcomes = new ArrayList<>();
  private int slices;
  private int windowsGranted;
  private int answered;
  private SessionRound round;

  SessionSimulation(MemoryReplica here, MemoryReplica there, long seed, double loss) {
    this.here = here;
    this.there = there;
    this.random = new Random(seed);
    this.loss = loss;
  }

  /**
   * Runs a session to its end.
   *
   * @param concurrentWrites called before every reply with the number of replies so far, for
   *     concurrent writes
   */
  SessionOutcome run(SessionRound.Bounds bounds, IntConsumer concurrentWrites) {
    apply(SessionRound.begin(bounds));
    while (outcomes.isEmpty()) {
      if (slices > 0 && random.nextBoolean()) {
        slices--;
        windowsGranted++;
        apply(round.onSlice());
      } else if (letters.isEmpty()) {
        apply(round.onTick());
      } else {
        concurrentWrites.accept(answered);
        deliver(letters.remove(random.nextInt(letters.size())));
      }
    }
    return outcomes.get(0);
  }

  int windows() {
    return windowsGranted;
  }

  private void deliver(Letter letter) {
    if (random.nextDouble() < loss) return;
    var reply = (letter.side() == Side.HERE ? here : there).answer(letter.question());
    answered++;
    if (random.nextDouble() < loss) return;
    apply(round.onReply(letter.call(), reply));
    if (random.nextDouble() < loss) apply(round.onReply(letter.call(), reply));
  }

  private void apply(Step<SessionRound, SessionEffect> step) {
    round = step.next();
    for (SessionEffect effect : step.effects()) effect.performOn(this);
  }

  @Override
  public void ask(long call, Side side, Question question) {
    letters.add(new Letter(call, side, question));
  }

  @Override
  public void askForSlice() {
    slices++;
  }

  @Override
  public void report(SessionOutcome outcome) {
    outcomes.add(outcome);
  }
}
