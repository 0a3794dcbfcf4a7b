package io.gramme.http.query;

import io.gramme.api.limits.Limits;
import io.gramme.api.query.InvalidQueryException;
import io.gramme.api.query.QueryFields;
import io.gramme.core.index.TermOrder;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import io.gramme.http.exchange.Query;
import io.gramme.http.exchange.Route;
import io.gramme.http.exchange.Segment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The parameters of an index query, with Riak's texts for invalid ones. */
record QueryParameters(Query parameters) {

  private static final Pattern DIGITS = Pattern.compile("[0-9]+");

  /** The path and the parameters that select the results. */
  QueryFields fields(Route.OfIndex route) throws InvalidQueryException {
    // Results are always sorted, so only an invalid text has an effect.
    isSet("pagination_sort");
    return new QueryFields(
        route.index().bytes(),
        route.terms().stream().map(Segment::bytes).toList(),
        parameters.bytes("term_regex").orElse(Blob.EMPTY),
        parameters.first("continuation").orElse(""),
        number("max_results").orElse(QueryFields.UNLIMITED),
        isSet("return_terms"),
        order());
  }

  private TermOrder order() throws InvalidQueryException {
    String text = parameters.first("order").orElse("asc");
    if (text.equalsIgnoreCase("asc")) return TermOrder.ASCENDING;
    if (text.equalsIgnoreCase("desc")) return TermOrder.DESCENDING;
    throw invalid("order", text, "asc or desc");
  }

  /** Whether a parameter is {@code true}, in any case. */
  boolean isSet(String name) throws InvalidQueryException {
    String text = parameters.first(name).orElse("false");
    if (text.equalsIgnoreCase("true")) return true;
    if (text.equalsIgnoreCase("false")) return false;
    throw invalid(name, text, "a boolean");
  }

  /** Rejects flags that exclude each other. */
  void requireAtMostOneOf(String... names) throws InvalidQueryException {
    List<String> set = new ArrayList<>();
    for (String name : names) if (isSet(name)) set.add(name);
    if (set.size() > 1)
      throw new InvalidQueryException(
          "Invalid query: " + String.join(" and ", set) + " exclude each other");
  }

  /** The timeout of the query. */
  Duration timeout(Limits limits) throws InvalidQueryException {
    return number("timeout").map(limits::queryTimeout).orElse(limits.defaultTimeout());
  }

  private Optional<Long> number(String name) throws InvalidQueryException {
    Optional<String> text = parameters.first(name);
    if (text.isEmpty()) return Optional.empty();
    if (!DIGITS.matcher(text.get()).matches())
      throw invalid(name, text.get(), "a positive integer");
    try {
      return Optional.of(Long.parseLong(text.get()));
    } catch (NumberFormatException tooLarge) {
      return Optional.of(Long.MAX_VALUE);
    }
  }

  private static InvalidQueryException invalid(String name, String text, String expected) {
    return new InvalidQueryException(
        "Invalid " + name + ". \"" + new Excerpt(text) + "\" is not " + expected);
  }
}
