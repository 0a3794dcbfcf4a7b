package io.gramme.bench.soak.check;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.gramme.bench.soak.history.Entry;
import io.gramme.bench.soak.history.Entry.End;
import io.gramme.bench.soak.history.Entry.Fault;
import io.gramme.bench.soak.history.Entry.Query;
import io.gramme.bench.soak.history.Entry.Request;
import io.gramme.bench.soak.history.Entry.Write;
import io.gramme.bench.soak.history.FaultKind;
import io.gramme.bench.soak.history.Key;
import io.gramme.bench.soak.history.Span;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The judgement of a history. It passes if it has no violation and is enough evidence. */
public final class Verdict {

  /** The number of acknowledged writes that each kind of key needs. */
  static final int MIN_WRITES = 20;

  private static final int SHOWN_PER_TYPE = 3;

  private final List<Entry> history;
  private final List<KeyHistory> keys;
  private final List<Violation> violations;

  /** Judges a history. */
  public Verdict(List<Entry> history) {
    this.history = List.copyOf(history);
    List<Span> lostDisks =
        all(Fault.class).filter(it -> it.kind() == FaultKind.LOST_DISK).map(Fault::span).toList();
    keys =
        all(Entry.OfKey.class)
            .collect(groupingBy(Entry.OfKey::key, LinkedHashMap::new, toList()))
            .entrySet()
            .stream()
            .map(key -> new KeyHistory(key.getKey(), key.getValue(), lostDisks))
            .toList();
    violations =
        Stream.concat(
                keys.stream().flatMap(key -> key.violations().stream()),
                all(Query.class).flatMap(query -> QueryRules.of(query, keys).violations()))
            .toList();
  }

  public boolean hasPassed() {
    return violations.isEmpty() && gaps().isEmpty();
  }

  List<Violation> violations() {
    return violations;
  }

  /** The reasons why the history proves too little. */
  List<String> gaps() {
    List<String> gaps = new ArrayList<>();
    if (all(End.class).findAny().isEmpty()) gaps.add("the history has no end");
    all(End.class).map(End::problem).filter(it -> !it.isEmpty()).forEach(gaps::add);
    long unaudited = keys.stream().filter(key -> !key.isAudited()).count();
    if (unaudited > 0) gaps.add(unaudited + " keys have no audit");
    if (2 * all(Request.class).filter(Request::hasSucceeded).count() < all(Request.class).count())
      gaps.add("fewer than half of the requests succeeded");
    for (Key.Kind kind : Key.Kind.values()) {
      if (acknowledged().filter(write -> write.key().kind() == kind).count() < MIN_WRITES)
        gaps.add("fewer than " + MIN_WRITES + " writes were acknowledged for: " + words(kind));
    }
    if (all(Query.class).allMatch(query -> query.matches().isEmpty()))
      gaps.add("no query returned a result");
    return gaps;
  }

  /** The summary for people. Its last line is the verdict. */
  public List<String> summary() {
    List<String> lines = new ArrayList<>();
    all(Entry.Start.class).forEach(start -> lines.add("seed          " + start.seed()));
    all(End.class).forEach(end -> lines.add("duration      " + end.micros() / 1_000_000 + " s"));
    lines.add("requests      " + counts(all(Request.class), it -> it.exchange().outcome()));
    lines.add("acknowledged  " + counts(acknowledged(), write -> write.key().kind()));
    lines.add("queries       " + counts(all(Query.class), it -> it.exchange().outcome()));
    lines.add("keys          " + keys.size());
    lines.add("faults        " + counts(all(Fault.class), Fault::kind));
    lines.add("violations    " + counts(violations.stream(), Violation::type));
    for (Violation.Type type : Violation.Type.values())
      violations.stream()
          .filter(violation -> violation.type() == type)
          .limit(SHOWN_PER_TYPE)
          .forEach(violation -> lines.add("  " + violation));
    gaps().forEach(gap -> lines.add("incomplete    " + gap));
    lines.add("verdict       " + (hasPassed() ? "passed" : "FAILED"));
    return lines;
  }

  private Stream<Write> acknowledged() {
    return all(Write.class).filter(Write::hasSucceeded);
  }

  private <T> Stream<T> all(Class<T> type) {
    return history.stream().filter(type::isInstance).map(type::cast);
  }

  private static <T, E extends Enum<E>> String counts(Stream<T> items, Function<T, E> group) {
    String counts =
        items.collect(groupingBy(group, TreeMap::new, counting())).entrySet().stream()
            .map(count -> count.getValue() + " " + words(count.getKey()))
            .collect(joining(", "));
    return counts.isEmpty() ? "none" : counts;
  }

  private static String words(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
