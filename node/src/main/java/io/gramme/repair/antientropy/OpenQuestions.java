package io.gramme.repair.antientropy;

import io.gramme.core.model.Key;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The questions of a session that wait for a reply.
 *
 * @param last number of the last question, 0 before the first
 * @param open the questions by number
 */
record OpenQuestions(long last, SortedMap<Long, Entry> open) {

  static final OpenQuestions NONE = new OpenQuestions(0, new TreeMap<>());

  /**
   * A question to one replica.
   *
   * @param ticks number of ticks since it was sent
   */
  record Entry(Side side, Question question, int ticks) {

    /** The first tick can follow immediately. After the second, a full timeout has passed. */
    boolean isDue() {
      return ticks > 1;
    }
  }

  /** Adds a question. Its number is {@link #last} of the result. */
  OpenQuestions ask(Side side, Question question) {
    SortedMap<Long, Entry> more = new TreeMap<>(open);
    more.put(last + 1, new Entry(side, question, 0));
    return new OpenQuestions(last + 1, more);
  }

  Optional<Entry> entry(long number) {
    return Optional.ofNullable(open.get(number));
  }

  OpenQuestions without(long number) {
    SortedMap<Long, Entry> fewer = new TreeMap<>(open);
    fewer.remove(number);
    return new OpenQuestions(last, fewer);
  }

  /** Removes all questions about a key. */
  OpenQuestions without(Key key) {
    SortedMap<Long, Entry> fewer = new TreeMap<>(open);
    fewer.values().removeIf(entry -> isAbout(key, entry));
    return new OpenQuestions(last, fewer);
  }

  /** The keys of all open questions. */
  Set<Key> keys() {
    return keysAfter(-1);
  }

  /** The keys of the questions that have waited for more than this number of ticks. */
  Set<Key> keysAfter(int ticks) {
    return open.values().stream()
        .filter(entry -> entry.ticks() > ticks)
        .map(Entry::question)
        .filter(Question.OfKey.class::isInstance)
        .map(question -> ((Question.OfKey) question).key())
        .collect(Collectors.toSet());
  }

  /** Adds one tick to each question. */
  OpenQuestions afterTick() {
    SortedMap<Long, Entry> afterTick = new TreeMap<>(open);
    afterTick.replaceAll(
        (n, entry) -> new Entry(entry.side(), entry.question(), entry.ticks() + 1));
    return new OpenQuestions(last, afterTick);
  }

  boolean hasWaited(int ticks) {
    return open.values().stream().anyMatch(entry -> entry.ticks() > ticks);
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  private static boolean isAbout(Key key, Entry entry) {
    return entry.question() instanceof Question.OfKey about && about.key().equals(key);
  }
}
