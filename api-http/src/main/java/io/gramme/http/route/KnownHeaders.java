package io.gramme.http.route;

import io.gramme.api.text.UnknownPart;
import io.gramme.http.exchange.Header;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Route;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The headers that have an effect on a request. Browsers and proxies add their own, so only those
 * of Gramme are checked, and in a change also those of Riak and the conditions.
 *
 * @param names one that ends with a hyphen is a prefix
 */
record KnownHeaders(List<String> names) {

  private static final String EXPIRES_IN = "X-Gramme-Expires-In";
  private static final String RING = "X-Gramme-Ring";
  private static final String EXPLAIN = "X-Gramme-Explain";
  private static final Set<String> WORDS_FOR_TTL =
      Set.of("ttl", "expires", "expiresin", "expire", "expiry");

  /** Riak's clients name themselves in each write, and Riak ignores that too. */
  private static final KnownHeaders OF_ALL =
      new KnownHeaders(List.of("X-Gramme-Recipient", "X-Riak-ClientId"));

  /** A repeat of any change may have this header, so that a client needs no list of routes. */
  private static final KnownHeaders OF_CHANGE = OF_ALL.and("X-Gramme-Write");

  private static final KnownHeaders OF_READ = OF_ALL.and("X-Gramme-After");
  private static final KnownHeaders OF_VALUE = OF_READ.and(EXPLAIN);
  private static final KnownHeaders OF_INCREMENT = OF_CHANGE.and("X-Gramme-After");
  private static final KnownHeaders OF_UPDATE = OF_INCREMENT.and(EXPIRES_IN);
  private static final KnownHeaders OF_CONDITION =
      OF_INCREMENT
          .and(EXPLAIN, "X-Riak-Vclock", "X-Riak-If-Not-Modified")
          .and("If-Match", "If-None-Match", "If-Unmodified-Since");
  private static final KnownHeaders OF_PATCH = OF_CONDITION.and(EXPIRES_IN);

  /** Some of Riak's clients send the metadata that they have read, which the delete removes. */
  private static final KnownHeaders OF_DELETE = OF_CONDITION.and("X-Riak-Meta-", "X-Riak-Index-");

  private static final KnownHeaders OF_WRITE = OF_DELETE.and(EXPIRES_IN, "X-Gramme-Keep-Expiry");

  /** A program can write a value back with all headers of its read. Each read has the first. */
  private static final KnownHeaders OF_ECHO =
      OF_WRITE
          .and(RING, "X-Gramme-Late", "X-Gramme-Reason", "X-Gramme-Token", "X-Riak-Deleted")
          .and("X-Gramme-Siblings", "X-Gramme-Consistent", "X-Gramme-Revision");

  /** The sentence for the first header of a request that would have no effect. */
  static Optional<String> problemIn(Request request) {
    KnownHeaders known = of(request);
    for (Header header : request.headers())
      if (isChecked(header, request) && !known.contains(header))
        return Optional.of(sentence(new UnknownPart("header", header.name(), known.names)));
    return Optional.empty();
  }

  /** The refusal of a header or a parameter. */
  static String sentence(UnknownPart part) {
    return WORDS_FOR_TTL.contains(part.letters()) && !part.name().equalsIgnoreCase(EXPIRES_IN)
        ? part.sentence("a write of one key takes its TTL from the header " + EXPIRES_IN)
        : part.sentence();
  }

  private static boolean isChecked(Header header, Request request) {
    return header.startsWith("X-Gramme-")
        || request.isChange() && (header.startsWith("X-Riak-") || header.startsWith("If-"));
  }

  private static KnownHeaders of(Request request) {
    Route route = request.route();
    if (route instanceof Route.OfKey key) return ofKey(request, key.content());
    if (request.isRead()) return OF_ALL;
    if (!(route instanceof Route.OfBucket bucket && request.method().equals("POST")))
      return OF_CHANGE;
    return switch (bucket.part()) {
      case ITSELF, KEYS -> OF_WRITE;
      case DATATYPES -> OF_UPDATE;
      default -> OF_CHANGE;
    };
  }

  private static KnownHeaders ofKey(Request request, Route.OfKey.Content content) {
    if (request.isRead()) return content == Route.OfKey.Content.VALUE ? OF_VALUE : OF_READ;
    if (request.method().equals("DELETE")) return OF_DELETE;
    return switch (content) {
      case VALUE -> {
        if (request.method().equals("PATCH")) yield OF_PATCH;
        yield request.header(RING).isPresent() ? OF_ECHO : OF_WRITE;
      }
      case DATA_TYPE -> OF_UPDATE;
      case OLD_COUNTER -> OF_INCREMENT;
    };
  }

  private KnownHeaders and(String... more) {
    return new KnownHeaders(Stream.concat(names.stream(), Stream.of(more)).toList());
  }

  private boolean contains(Header header) {
    for (String name : names)
      if (name.endsWith("-") ? header.startsWith(name) : header.isNamed(name)) return true;
    return false;
  }
}
