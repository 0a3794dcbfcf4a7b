package io.gramme.soak.check;

import io.gramme.soak.check.Violation.Type;
import io.gramme.soak.history.Content;
import io.gramme.soak.history.Entry.Query;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.KeyRange;
import io.gramme.soak.history.Match;
import io.gramme.soak.history.Outcome;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rules for a query: it fails, or its results are in order and show the values of each key in
 * its range.
 *
 * @param keys the histories of all keys in the range
 */
record QueryRules(Query query, List<KeyHistory> keys) {

  static QueryRules of(Query query, List<KeyHistory> all) {
    return new QueryRules(
        query, all.stream().filter(it -> query.range().contains(it.key())).toList());
  }

  Stream<Violation> violations() {
    if (query.exchange().outcome() == Outcome.INVALID)
      return Stream.of(violation(Type.INVALID_RESPONSE, query.exchange().error()));
    if (!query.hasSucceeded()) return Stream.empty();
    return Stream.of(unordered(), foreign(), keys.stream().flatMap(this::ofKey))
        .flatMap(Function.identity());
  }

  private Stream<Violation> unordered() {
    List<Match> matches = query.matches();
    return IntStream.range(1, matches.size())
        .filter(i -> matches.get(i - 1).term().compareTo(matches.get(i).term()) >= 0)
        .mapToObj(i -> violation(Type.UNORDERED, matches.get(i) + " follows " + matches.get(i - 1)))
        .limit(1);
  }

  private Stream<Violation> foreign() {
    Set<String> names = keys.stream().map(it -> it.key().name()).collect(Collectors.toSet());
    return query.matches().stream()
        .filter(match -> !names.contains(match.key()))
        .map(match -> violation(Type.NEVER_WRITTEN, "no key of the range explains " + match))
        .limit(1);
  }

  private Stream<Violation> ofKey(KeyHistory key) {
    List<String> values =
        query.matches().stream()
            .filter(match -> match.key().equals(key.key().name()))
            .map(Match::value)
            .distinct()
            .toList();
    return key.ofQuery(query.exchange(), new Content(values, 0))
        .map(it -> new Violation(it.type(), it.key(), "in a query, " + it.evidence()))
        .limit(1);
  }

  private Violation violation(Type type, String reason) {
    KeyRange range = query.range();
    Key all = new Key(range.kind(), range.replicas(), Key.Quorum.STRICT, range.prefix() + "*");
    return new Violation(type, all, "a query at n" + query.exchange().node() + ": " + reason);
  }
}
