package io.gramme.repair.antientropy;

import io.gramme.core.model.Key;
import io.gramme.repair.antientropy.Question.Differences;
import io.gramme.repair.antientropy.Question.OfTrees;
import java.util.ArrayList;
import java.util.List;

/**
 * The questions and keys that a session still has to process. It searches depth first, so that it
 * holds only the keys of one reply.
 *
 * @param questions about hash trees; the last element is the next question
 * @param keys that differ
 * @param done number of these keys that the session has started to compare
 */
record SessionBacklog(List<OfTrees> questions, List<Key> keys, int done) {

  SessionBacklog {
    questions = List.copyOf(questions);
    keys = List.copyOf(keys);
  }

  static SessionBacklog of(OfTrees question) {
    return new SessionBacklog(List.of(question), List.of(), 0);
  }

  boolean hasKeys() {
    return done < keys.size();
  }

  boolean hasQuestions() {
    return !questions.isEmpty();
  }

  Key firstKey() {
    return keys.get(done);
  }

  SessionBacklog withoutFirstKey() {
    return new SessionBacklog(questions, keys, done + 1);
  }

  OfTrees firstQuestion() {
    return questions.get(questions.size() - 1);
  }

  SessionBacklog withoutFirstQuestion() {
    return new SessionBacklog(questions.subList(0, questions.size() - 1), keys, done);
  }

  /** Adds the differences of a comparison before all other questions. All earlier keys are done. */
  SessionBacklog with(Differences differences) {
    return new SessionBacklog(prepend(differences.questions()), differences.keys(), 0);
  }

  /** Adds questions before all others. */
  SessionBacklog with(List<OfTrees> added) {
    return new SessionBacklog(prepend(added), keys, done);
  }

  private List<OfTrees> prepend(List<OfTrees> added) {
    List<OfTrees> prepended = new ArrayList<>(questions);
    for (int i = added.size() - 1; i >= 0; i--) prepended.add(added.get(i));
    return prepended;
  }
}
