package io.gramme.service.overview.findings;

import java.util.ArrayList;
import java.util.List;

/** Names in a sentence: {@code n1, n2 and n3}. */
public record Names(List<String> names) {

  /** The highest number of names that a sentence takes from a long list. */
  public static final int MAX_NAMES = 5;

  public Names {
    names = List.copyOf(names);
  }

  /** The first names, and the number of the others. */
  public static Names first(List<String> all) {
    if (all.size() <= MAX_NAMES) return new Names(all);
    List<String> first = new ArrayList<>(all.subList(0, MAX_NAMES));
    first.add(new Count(all.size() - MAX_NAMES, "other").toString());
    return new Names(first);
  }

  @Override
  public String toString() {
    int last = names.size() - 1;
    return last < 1
        ? String.join("", names)
        : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
  }
}
