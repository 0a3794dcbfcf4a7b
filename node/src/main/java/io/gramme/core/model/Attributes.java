package io.gramme.core.model;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The names of the {@linkplain Value#attributes attributes of a value}, and the form of their
 * texts. Each is a header of HTTP, so no name or text contains a control character.
 */
public final class Attributes {

  /** The prefix of user metadata. */
  public static final String META = "X-Riak-Meta-";

  /** The prefix of an index name. The text contains one or several terms. */
  public static final String INDEX = "x-riak-index-";

  /** One term that no header can contain: index and term, percent-encoded, with a slash between. */
  public static final String ESCAPED_INDEX = "Escaped-Index";

  /** One link. */
  public static final String LINK = "Link";

  public static final String ENCODING = "Content-Encoding";

  private static final String BINARIES = "_bin";
  private static final String INTEGERS = "_int";
  private static final Pattern INTEGER = Pattern.compile("-?[0-9]+");
  private static final Pattern COMMA = Pattern.compile(",\\s*");
  private static final Pattern COMMA_AND_SPACE = Pattern.compile(",\\s+");

  private Attributes() {}

  /** Whether an attribute is user metadata. The prefix can have any case. */
  public static boolean isMeta(String name) {
    return name.regionMatches(true, 0, META, 0, META.length());
  }

  /** Whether a name in lower case ends with the type of an index. */
  public static boolean isIndexName(String index) {
    return index.endsWith(BINARIES) || hasIntegers(index);
  }

  /** Whether the terms of an index are decimal integers. */
  public static boolean hasIntegers(String index) {
    return index.endsWith(INTEGERS);
  }

  /** Whether a term fits the type of its index. */
  public static boolean isTerm(String index, String term) {
    return !hasIntegers(index) || INTEGER.matcher(term).matches();
  }

  /** The terms in the text of an attribute. Binary terms can contain commas without a space. */
  public static List<String> terms(String index, String text) {
    if (text.indexOf(',') < 0) return List.of(text);
    return List.of((hasIntegers(index) ? COMMA : COMMA_AND_SPACE).split(text));
  }
}
