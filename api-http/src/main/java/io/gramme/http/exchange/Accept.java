package io.gramme.http.exchange;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The media types that a client accepts (RFC 9110, section 12.5.1). Parameters of media types are
 * ignored.
 *
 * @param ranges the entries in the order of the header, never empty; a header that is absent or has
 *     no valid entry accepts every type
 */
public record Accept(List<Range> ranges) {

  /**
   * One entry of the header.
   *
   * @param type the part before the slash, or a star
   * @param subtype the part after the slash, or a star
   * @param weight the preference from 0 (not accepted) to 1
   * @param position the index in the header
   */
  public record Range(String type, String subtype, double weight, int position) {

    /** How specific the entry is: 0 for all types, 1 for a family of types, 2 for one type. */
    int precision() {
      return type.equals("*") ? 0 : subtype.equals("*") ? 1 : 2;
    }

    boolean covers(String mediaType) {
      int slash = mediaType.indexOf('/');
      return (type.equals("*") || slash == type.length() && mediaType.startsWith(type))
          && (subtype.equals("*")
              || mediaType.length() == slash + 1 + subtype.length() && mediaType.endsWith(subtype));
    }
  }

  /** Accepts every media type. */
  public static final Accept ANYTHING = new Accept(List.of(new Range("*", "*", Weighted.FULL, 0)));

  /** Selects the entry that applies to a media type: the most specific one. */
  private static final Comparator<Range> BY_PRECISION =
      Comparator.comparingInt(Range::precision)
          .thenComparingDouble(Range::weight)
          .thenComparingInt(Range::position);

  /** Selects the preferred entry. At equal weight, Riak prefers the last one in the header. */
  private static final Comparator<Range> BY_PREFERENCE =
      Comparator.comparingDouble(Range::weight)
          .thenComparingInt(Range::precision)
          .thenComparingInt(Range::position);

  public Accept {
    ranges = List.copyOf(ranges);
  }

  /** Parses the header. Invalid entries are skipped. */
  public static Accept parse(String header) {
    if (header.isEmpty() || header.equals("*/*")) return ANYTHING;
    List<Range> ranges = new ArrayList<>(4);
    for (Weighted entry : Weighted.parse(header)) {
      String type = entry.name();
      int slash = type.indexOf('/');
      if (slash <= 0 || slash == type.length() - 1) continue;
      ranges.add(
          new Range(
              type.substring(0, slash), type.substring(slash + 1), entry.weight(), ranges.size()));
    }
    return ranges.isEmpty() ? ANYTHING : new Accept(ranges);
  }

  /**
   * The offer that the client prefers. At equal preference, the first one.
   *
   * @param offers media types without parameters, in lower case, in the order of the server's
   *     preference
   */
  public Optional<String> choose(String... offers) {
    Optional<String> chosen = Optional.empty();
    Range best = NOTHING;
    for (String offer : offers) {
      Range range = mostPrecise(offer);
      if (range.weight() > 0 && BY_PREFERENCE.compare(range, best) > 0) {
        best = range;
        chosen = Optional.of(offer);
      }
    }
    return chosen;
  }

  private static final Range NOTHING = new Range("*", "*", 0, -1);

  private Range mostPrecise(String offer) {
    Range mostPrecise = NOTHING;
    for (Range range : ranges) {
      if (range.covers(offer) && BY_PRECISION.compare(range, mostPrecise) > 0) mostPrecise = range;
    }
    return mostPrecise;
  }

  /** Whether the client accepts a media type. Its parameters are ignored. */
  public boolean accepts(String mediaType) {
    if (this == ANYTHING) return true;
    int end = mediaType.indexOf(';');
    String type = end < 0 ? mediaType : mediaType.substring(0, end);
    return choose(type.strip().toLowerCase(Locale.ROOT)).isPresent();
  }

  /** Whether a media type has a higher weight than each of the others. */
  public boolean prefers(String mediaType, String... others) {
    for (String other : others)
      if (mostPrecise(other).weight() >= mostPrecise(mediaType).weight()) return false;
    return true;
  }

  /** Whether the client accepts JSON, but not plain text. */
  public boolean acceptsOnlyJson() {
    return !accepts("text/plain") && accepts("application/json");
  }
}
