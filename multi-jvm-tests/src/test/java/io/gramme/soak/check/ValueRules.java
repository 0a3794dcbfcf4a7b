package io.gramme.soak.check;

import io.gramme.soak.check.Violation.Type;
import io.gramme.soak.history.Entry.Write;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The rules for values, elements and fields, which only a write that has read them replaces. */
record ValueRules(Observation read) {

  /** Values that no client has written, and values that occur twice. */
  Stream<Violation> invented() {
    List<String> values = read.content().values();
    List<Violation> found = new ArrayList<>();
    for (String value : values.stream().distinct().toList()) {
      if (read.writeOf(value).isEmpty())
        found.add(read.violation(Type.NEVER_WRITTEN, "no write explains " + value));
      if (Collections.frequency(values, value) > 1)
        found.add(read.violation(Type.TWICE, value + " was written once"));
    }
    return found.stream();
  }

  /**
   * Values that a write has replaced. A write has taken effect if the read must reflect it, if the
   * read shows its value, or if another such write has read its value.
   */
  Stream<Violation> returned() {
    Deque<Write> effective = new ArrayDeque<>(read.required());
    read.content().values().forEach(value -> read.writeOf(value).ifPresent(effective::add));
    Set<String> replaced = new HashSet<>();
    List<Violation> found = new ArrayList<>();
    while (!effective.isEmpty()) {
      Write write = effective.remove();
      for (String value : write.change().replaced()) {
        if (!replaced.add(value)) continue;
        read.writeOf(value).ifPresent(effective::add);
        if (read.shows(value))
          found.add(read.violation(Type.RETURNED, Evidence.of(write) + " had read " + value));
      }
    }
    return found.stream();
  }

  /** Acknowledged values that are missing. It does not apply to last-write-wins. */
  Stream<Violation> lost() {
    return lostExcept(explained());
  }

  /** Acknowledged values that are missing although no write at all has read them. */
  Stream<Violation> neverReplaced() {
    Set<String> explained = new HashSet<>(read.content().values());
    for (Write write : read.possible()) explained.addAll(write.change().replaced());
    return lostExcept(explained);
  }

  private Stream<Violation> lostExcept(Set<String> explained) {
    return read.required().stream()
        .filter(write -> write.change().hasValue() && !explained.contains(write.change().value()))
        .map(write -> read.violation(Type.LOST, "nothing replaces " + Evidence.of(write)));
  }

  /** The values that exist or were possibly deleted, and all that their writes have replaced. */
  private Set<String> explained() {
    Deque<String> open = new ArrayDeque<>(read.content().values());
    for (Write write : read.possible())
      if (!write.change().hasValue()) open.addAll(write.change().replaced());
    Set<String> explained = new HashSet<>();
    while (!open.isEmpty()) {
      String value = open.remove();
      if (explained.add(value))
        read.writeOf(value).ifPresent(write -> open.addAll(write.change().replaced()));
    }
    return explained;
  }
}
