package io.gramme.cli.copy.importing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.NodeSession;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The number of keys with each kind of outcome. Not thread-safe. */
public final class Counts {

  private final Map<Outcome.Kind, Long> counts = new EnumMap<>(Outcome.Kind.class);

  /** Reads what {@link #document} has returned. */
  static Counts of(JsonNode document) {
    Counts read = new Counts();
    for (Outcome.Kind kind : Outcome.Kind.values())
      if (document.path(kind.field()).asLong() > 0)
        read.counts.put(kind, document.path(kind.field()).asLong());
    return read;
  }

  public void add(Outcome.Kind kind) {
    counts.merge(kind, 1L, Long::sum);
  }

  long total() {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }

  long problems() {
    return counts.keySet().stream().filter(Outcome.Kind::isProblem).mapToLong(counts::get).sum();
  }

  /** The counts of all kinds. */
  public ObjectNode document() {
    ObjectNode tree = NodeSession.document();
    for (Outcome.Kind kind : Outcome.Kind.values())
      tree.put(kind.field(), counts.getOrDefault(kind, 0L));
    return tree;
  }

  /** For example {@code 12 keys: 10 copied; 2 equal}. */
  public String text() {
    String keys = total() + (total() == 1 ? " key" : " keys");
    if (counts.isEmpty()) return keys;
    return counts.entrySet().stream()
        .map(each -> each.getValue() + " " + each.getKey().words())
        .collect(Collectors.joining("; ", keys + ": ", ""));
  }
}
