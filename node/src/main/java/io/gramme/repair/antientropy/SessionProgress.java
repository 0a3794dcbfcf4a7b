package io.gramme.repair.antientropy;

import io.gramme.core.machine.Step;
import io.gramme.repair.antientropy.Question.OfTrees;
import io.gramme.repair.antientropy.SessionEffect.Ask;
import io.gramme.repair.antientropy.SessionEffect.AskForSlice;
import io.gramme.repair.antientropy.SessionEffect.Report;
import io.gramme.repair.antientropy.SessionOutcome.Ending;
import io.gramme.repair.antientropy.SessionRound.Bounds;
import io.gramme.repair.antientropy.SessionRound.Comparing;
import io.gramme.repair.antientropy.SessionRound.Finished;
import io.gramme.repair.antientropy.SessionRound.Pausing;
import java.util.Map;

/**
 * The data that all states of a session share.
 *
 * @param lastNumber number of the last question to a replica
 * @param unanswered number of keys that the session has left without a reply
 */
record SessionProgress(
    Bounds bounds, SessionStats stats, SessionBacklog backlog, long lastNumber, int unanswered) {

  Step<SessionRound, SessionEffect> next() {
    if (backlog.hasKeys()) {
      if (stats.compared() >= bounds.keysLimit()) return endedWith(Ending.KEY_LIMIT_REACHED);
      return Step.to(new Pausing(this, 0), new AskForSlice());
    }
    if (!backlog.hasQuestions())
      return unanswered > 0
          ? endedWith(Ending.NO_ANSWER)
          : finished(stats.finalOutcome(lastNumber));
    OfTrees question = backlog.firstQuestion();
    OpenQuestions questions = openQuestions().ask(Side.HERE, question);
    Ask here = new Ask(questions.last(), Side.HERE, question);
    questions = questions.ask(Side.THERE, question);
    Ask there = new Ask(questions.last(), Side.THERE, question);
    SessionProgress remaining =
        new SessionProgress(
            bounds, stats, backlog.withoutFirstQuestion(), questions.last(), unanswered);
    return Step.to(new Comparing(remaining, question, Map.of(), questions), here, there);
  }

  OpenQuestions openQuestions() {
    return new OpenQuestions(lastNumber, OpenQuestions.NONE.open());
  }

  SessionProgress withUnanswered(int keys) {
    return new SessionProgress(bounds, stats, backlog, lastNumber, unanswered + keys);
  }

  SessionProgress with(SessionStats changed) {
    return new SessionProgress(bounds, changed, backlog, lastNumber, unanswered);
  }

  SessionProgress with(SessionBacklog changed) {
    return new SessionProgress(bounds, stats, changed, lastNumber, unanswered);
  }

  SessionProgress after(OpenQuestions questions) {
    return new SessionProgress(bounds, stats, backlog, questions.last(), unanswered);
  }

  Step<SessionRound, SessionEffect> endedWith(Ending ending) {
    return finished(stats.outcome(ending, lastNumber));
  }

  private static Step<SessionRound, SessionEffect> finished(SessionOutcome outcome) {
    return Step.to(new Finished(outcome), new Report(outcome));
  }
}
