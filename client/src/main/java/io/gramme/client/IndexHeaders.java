package io.gramme.client;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.message.BasicHeader;

/** Converts index entries to headers and back. The text of a header has one char per byte. */
final class IndexHeaders {

  private static final String PREFIX = "x-riak-index-";
  private static final Pattern TOKEN = Pattern.compile("[a-z0-9!#$%&'*+.^_`|~-]+");
  private static final Pattern INTEGER_SEPARATOR = Pattern.compile("\\s*,\\s*");
  private static final Pattern SEPARATOR = Pattern.compile(",\\s+");

  /** What a node would reject, trim or split. */
  private static final Pattern UNFIT =
      Pattern.compile("[\\x00-\\x08\\x0a-\\x1f\\x7f]|\\A\\s|\\s\\z|,\\s|\\A\\z");

  private IndexHeaders() {}

  /** Whether a header contains the terms of an index. */
  static boolean isIndex(String name) {
    return name.regionMatches(true, 0, PREFIX, 0, PREFIX.length());
  }

  /** The entries in the header of an index. */
  static List<IndexEntry> entries(String name, String text) {
    String index = name.substring(PREFIX.length()).toLowerCase(Locale.ROOT);
    if (!IndexEntry.isName(index)) return List.of();
    return (index.endsWith("_int") ? INTEGER_SEPARATOR : SEPARATOR)
        .splitAsStream(text)
        .map(term -> term.strip().getBytes(StandardCharsets.ISO_8859_1))
        .filter(term -> term.length > 0)
        .map(term -> new IndexEntry(index, Term.ofBytes(term)))
        .toList();
  }

  /**
   * One header for each index.
   *
   * @throws IllegalArgumentException if a header cannot contain a name or a term unchanged
   */
  static List<Header> of(List<IndexEntry> entries) {
    if (entries.isEmpty()) return List.of();
    Map<String, List<String>> terms = new LinkedHashMap<>();
    for (IndexEntry entry : entries)
      terms.computeIfAbsent(entry.index(), none -> new ArrayList<>()).add(checkedText(entry));
    List<Header> headers = new ArrayList<>();
    terms.forEach(
        (index, texts) -> headers.add(new BasicHeader(PREFIX + index, String.join(", ", texts))));
    return headers;
  }

  private static String checkedText(IndexEntry entry) {
    if (!TOKEN.matcher(entry.index()).matches())
      throw new IllegalArgumentException(
          "the name of the index '" + entry.index() + "' is not valid in a header of HTTP");
    String text = new String(entry.term().bytes(), StandardCharsets.ISO_8859_1);
    if (UNFIT.matcher(text).find())
      throw new IllegalArgumentException(
          ("a header of HTTP cannot contain the term '%s' of %s: it is empty, or has a"
                  + " control byte, a space at an end, or a space after a comma")
              .formatted(entry.term(), entry.index()));
    return text;
  }
}
