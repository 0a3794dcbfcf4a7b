package io.gramme.soak;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Lists;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.KeyRange;
import io.gramme.soak.history.Match;
import java.util.ArrayList;
import java.util.List;

/** The pages of one query at one node. */
record IndexPages(Nodes nodes, int node, KeyRange range, String index) {

  /** The index in which each value has its entry. */
  static final String INDEX = "value_bin";

  /** Most queries during faults need a second page. */
  private static final int PAGE_RESULTS = 20;

  /** Greater than each character of a term. */
  private static final String LAST = "~";

  /**
   * The end of a query.
   *
   * @param last the response for the last page, or the first failure
   * @param matches the results of all pages, reversed after a descending query; none after a
   *     failure
   */
  record Result(Response last, List<Match> matches) {}

  /** Requests each page once. */
  Result fetch() throws InterruptedException {
    List<Match> matches = new ArrayList<>();
    String from = "";
    while (true) {
      Response response = nodes.get(node, path() + from);
      if (!response.isSuccess()) return new Result(response, List.of());
      JsonNode page = response.json();
      for (JsonNode result : page.path("results"))
        result
            .fieldNames()
            .forEachRemaining(term -> matches.add(match(term, result.get(term).asText())));
      String next = "&continuation=" + page.path("continuation").asText();
      if (!page.has("continuation") || next.equals(from))
        return new Result(response, isDescending() ? Lists.reverse(matches) : matches);
      from = next;
    }
  }

  /** A value begins with its key, so that a declared index has the order of the entries. */
  static String value(Key key, int number) {
    return key.name() + ":v" + number;
  }

  /** The term of a declared index is the value itself. */
  private Match match(String term, String key) {
    return new Match(index.equals(INDEX) ? term : key + ":" + term, key);
  }

  private String path() {
    return "%s/index/%s/%s/%s?return_terms=true&max_results=%d&order=%s"
        .formatted(
            Buckets.path(range.kind(), range.replicas()),
            index,
            range.prefix(),
            range.prefix() + LAST,
            PAGE_RESULTS,
            isDescending() ? "desc" : "asc");
  }

  private boolean isDescending() {
    return node % 2 == 0;
  }
}
