package io.gramme.http.exchange;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The path and the query of a request.
 *
 * <p>The raw text is split before it is decoded. An encoded slash therefore stays in its segment,
 * and nothing is normalized.
 *
 * @param segments the parts between slashes; a slash at the end is ignored
 * @param route what the segments address
 * @param endsWithSlash whether the path has a slash at its end
 * @param query the parameters after the question mark
 */
public record RequestTarget(
    List<Segment> segments, Route route, boolean endsWithSlash, Query query) {

  /** The target of a request without a path, such as {@code OPTIONS *}. */
  public static final RequestTarget NO_PATH =
      new RequestTarget(List.of(Segment.decode("*")), new Route.Server(), false, Query.NONE);

  public RequestTarget {
    segments = List.copyOf(segments);
  }

  /** Parses {@code /path?query} or an absolute URL. Empty if the text is neither. */
  public static Optional<RequestTarget> parse(String raw) {
    int start = pathStart(raw);
    if (start < 0) return Optional.empty();
    int mark = raw.indexOf('?', start);
    String path = mark < 0 ? raw.substring(start) : raw.substring(start, mark);
    Query query = mark < 0 ? Query.NONE : Query.parse(raw.substring(mark + 1));
    List<Segment> segments = split(path);
    return Optional.of(new RequestTarget(segments, Route.of(segments), path.endsWith("/"), query));
  }

  private static int pathStart(String raw) {
    if (raw.startsWith("/")) return 0;
    int scheme = raw.indexOf("://");
    return scheme < 0 ? -1 : raw.indexOf('/', scheme + 3);
  }

  private static List<Segment> split(String path) {
    List<Segment> segments = new ArrayList<>(6);
    int from = 1;
    while (from < path.length()) {
      int slash = path.indexOf('/', from);
      int to = slash < 0 ? path.length() : slash;
      segments.add(Segment.decode(path.substring(from, to)));
      from = to + 1;
    }
    return segments;
  }
}
