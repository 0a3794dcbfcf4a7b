package io.gramme.http.route;

import io.gramme.core.model.Excerpt;
import io.gramme.http.exchange.Query;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Route;
import io.gramme.http.exchange.Warnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The parameters of requests for types, buckets and keys. As in Riak, an unknown one is no error.
 */
final class DataParameters {

  private static final Set<String> OF_ALL = Set.of("timeout", "encoded");
  private static final Set<String> OF_KEYS =
      names(
          "r pr w pw dw rw node_confirms basic_quorum notfound_ok sync_on_write",
          "returnbody returnvalue include_context vtag wait token explain");
  private static final Set<String> OF_QUERIES =
      names(
          "r quorum order max_results continuation return_terms term_regex pagination_sort",
          "stream values count");
  private static final Set<String> OF_LISTS = names("keys buckets props quorum max continuation");
  private static final Set<String> OF_FEEDS = names("cursor max wait");

  private static final Map<String, String> ADVICE =
      Map.of(
          "expires_in",
          "; use the header X-Gramme-Expires-In",
          "ttl",
          "; use the header X-Gramme-Expires-In");

  private DataParameters() {}

  /** A warning for each parameter that the route of a request does not read. */
  static Warnings unknownIn(Request request) {
    List<String> sentences = new ArrayList<>();
    for (Query.Parameter each : request.query().parameters()) {
      String name = each.name();
      if (!OF_ALL.contains(name) && !isKnown(request.route(), name))
        sentences.add(
            "the parameter "
                + new Excerpt(name)
                + " has no effect here"
                + ADVICE.getOrDefault(name, ""));
    }
    return new Warnings(sentences);
  }

  private static boolean isKnown(Route route, String name) {
    if (route instanceof Route.OfKey) return OF_KEYS.contains(name);
    if (route instanceof Route.OfIndex) return OF_QUERIES.contains(name);
    if (!(route instanceof Route.OfBucket bucket)) return OF_LISTS.contains(name);
    return switch (bucket.part()) {
      case ITSELF, KEYS -> OF_LISTS.contains(name) || OF_KEYS.contains(name);
      case BATCH, DATATYPES -> OF_KEYS.contains(name);
      case CHANGES -> OF_FEEDS.contains(name);
      case RECORDS -> name.equals("names") || name.equals("confirm");
      case RANGES -> name.equals("partition") || name.equals("after") || name.equals("confirm");
      case INDEXES -> name.equals("quorum");
      case PROPERTIES, PERMISSIONS -> false;
    };
  }

  private static Set<String> names(String... lines) {
    return Set.of(String.join(" ", lines).split(" "));
  }
}
