package io.gramme.soak.history;

import java.util.List;

/**
 * The result of a read.
 *
 * @param values values of the siblings, elements of a set, or elements and fields of a map; sorted,
 *     and with repetitions
 * @param count value of a counter, or of the counter in a map; else 0
 */
public record Content(List<String> values, long count) {

  public static final Content NONE = new Content(List.of(), 0);

  public Content {
    values = values.stream().sorted().toList();
  }
}
