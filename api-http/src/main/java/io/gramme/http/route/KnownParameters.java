package io.gramme.http.route;

import io.gramme.api.text.UnknownPart;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import io.gramme.http.exchange.Query;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Route;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parameters that have an effect on a request. Riak's clients send all their quorums with each
 * request for a key. That misleads nobody: a quorum of writes holds for a read, which writes
 * nothing.
 */
record KnownParameters(Set<String> names) {

  static final KnownParameters NONE = new KnownParameters(Set.of());

  private static final KnownParameters OF_DATA = NONE.and("timeout encoded");
  private static final KnownParameters OF_KEY =
      OF_DATA.and("r pr w pw dw node_confirms basic_quorum notfound_ok sync_on_write token");
  private static final KnownParameters OF_READ = OF_KEY.and("wait vtag explain include_context");
  private static final KnownParameters OF_WRITE = OF_KEY.and("returnbody");
  private static final KnownParameters OF_DELETE = OF_KEY.and("rw");
  private static final KnownParameters OF_STATE = OF_KEY.and("wait include_context");
  private static final KnownParameters OF_UPDATE = OF_WRITE.and("include_context");
  private static final KnownParameters OF_COUNT = OF_KEY.and("wait returnvalue");
  private static final KnownParameters OF_INCREMENT = OF_KEY.and("returnvalue");
  private static final KnownParameters OF_BATCH = OF_DELETE.without("token");
  private static final KnownParameters OF_LIST = OF_DATA.and("quorum max continuation");
  private static final KnownParameters OF_BUCKETS = OF_LIST.and("buckets");
  private static final KnownParameters OF_SMALL_BUCKETS = NONE.and("from");
  private static final KnownParameters OF_KEYS = OF_LIST.and("keys");
  private static final KnownParameters OF_BUCKET = OF_KEYS.and("props");
  private static final KnownParameters OF_CHANGES = OF_DATA.and("cursor max wait");
  private static final KnownParameters OF_RECORDS = OF_DATA.and("names confirm");
  private static final KnownParameters OF_RANGES = OF_DATA.and("partition after confirm");
  private static final KnownParameters OF_INDEXES = OF_DATA.and("quorum");
  private static final KnownParameters OF_PROPERTIES = OF_DATA.and("props force");
  private static final KnownParameters OF_QUERY =
      OF_DATA
          .and("r quorum order max_results continuation return_terms term_regex pagination_sort")
          .and("stream values count");

  /** Riak's clients also send these with {@code false}, which asks for nothing. */
  private static final Set<String> SWITCHES =
      Set.of("returnbody", "returnvalue", "token", "keys", "props", "asis");

  private static final List<String> FLAG = List.of("true", "false");
  private static final List<String> FORM = List.of("true", "false", "stream");

  /** The words of the parameters whose resources only compare them. */
  private static final Map<String, List<String>> WORDS =
      Map.of(
          "returnbody",
          FLAG,
          "token",
          FLAG,
          "explain",
          FLAG,
          "encoded",
          FLAG,
          "quorum",
          FLAG,
          "force",
          FLAG,
          "confirm",
          FLAG,
          "props",
          FLAG,
          "keys",
          FORM,
          "buckets",
          FORM);

  /** Those of a request for types, buckets or keys. */
  static KnownParameters ofData(Request request) {
    Route route = request.route();
    if (route instanceof Route.OfKey key) return ofKey(request, key.content());
    if (route instanceof Route.OfBucket bucket) return ofBucket(request, bucket.part());
    if (route instanceof Route.OfIndex) return OF_QUERY;
    if (!(route instanceof Route.OfType type)) return OF_DATA;
    return switch (type.part()) {
      case ITSELF, PROPERTIES -> OF_PROPERTIES;
      case BUCKETS -> OF_BUCKETS;
      case SMALL_BUCKETS -> OF_SMALL_BUCKETS;
    };
  }

  private static KnownParameters ofKey(Request request, Route.OfKey.Content content) {
    if (request.method().equals("DELETE")) return OF_DELETE;
    return switch (content) {
      case VALUE -> request.isRead() ? OF_READ : OF_WRITE;
      case DATA_TYPE -> request.isRead() ? OF_STATE : OF_UPDATE;
      case OLD_COUNTER -> request.isRead() ? OF_COUNT : OF_INCREMENT;
    };
  }

  private static KnownParameters ofBucket(Request request, Route.OfBucket.Part part) {
    boolean isPost = request.method().equals("POST");
    return switch (part) {
      case ITSELF -> isPost ? OF_WRITE : request.isRead() ? OF_BUCKET : OF_PROPERTIES;
      case KEYS -> isPost ? OF_WRITE : OF_KEYS;
      case PROPERTIES -> OF_PROPERTIES;
      case DATATYPES -> OF_UPDATE;
      case BATCH -> OF_BATCH;
      case CHANGES -> OF_CHANGES;
      case RECORDS -> OF_RECORDS;
      case RANGES -> OF_RANGES;
      case INDEXES -> OF_INDEXES;
      case PERMISSIONS -> OF_DATA;
    };
  }

  /** These and further names, which spaces separate. */
  KnownParameters and(String more) {
    return new KnownParameters(
        Stream.concat(names.stream(), Arrays.stream(more.split(" ")))
            .collect(Collectors.toUnmodifiableSet()));
  }

  private KnownParameters without(String name) {
    return new KnownParameters(
        names.stream().filter(it -> !it.equals(name)).collect(Collectors.toUnmodifiableSet()));
  }

  /**
   * The sentence for the first parameter that would have no effect. A name that begins with an
   * underscore has its effect on the way, where it defeats caches.
   */
  Optional<String> problemIn(Request request) {
    boolean isData = request.route().isData();
    Map<String, Blob> seen = new HashMap<>();
    for (Query.Parameter each : request.query().parameters()) {
      String name = each.name();
      String text = each.bytes().text();
      if (name.startsWith("_")) continue;
      if (!seen.computeIfAbsent(name, first -> each.bytes()).equals(each.bytes()))
        return Optional.of("the parameter " + new Excerpt(name) + " has two values; send one");
      if (isData && SWITCHES.contains(name) && text.equals("false")) continue;
      // The Java client sends both for a read of at least a majority, and the first gives that.
      if (name.equals("quorum") && names.contains("r") && request.query().has("r", "quorum"))
        continue;
      if (!names.contains(name))
        return Optional.of(KnownHeaders.sentence(new UnknownPart("parameter", name, names)));
      if (isData && WORDS.containsKey(name) && !WORDS.get(name).contains(text))
        return Optional.of(
            name + " query parameter must be " + String.join(" or ", WORDS.get(name)));
    }
    return Optional.empty();
  }
}
