package io.gramme.client;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/**
 * The terms that {@link Bucket#query(Query)} looks for in one index. Immutable.
 *
 * <p>The factory methods throw {@link IllegalArgumentException} for a name that does not end in
 * {@code _bin}, {@code _int}, {@code _num} or {@code _text}.
 */
public final class Query {

  private static final String KEY_INDEX = "$key";
  private static final String BUCKET_INDEX = "$bucket";

  private final String index;
  private final List<Term> ends;
  private final String expression;
  private final boolean isDescending;

  private Query(String index, List<Term> ends) {
    this(index, ends, "", false);
  }

  private Query(String index, List<Term> ends, String expression, boolean isDescending) {
    this.index = index;
    this.ends = ends;
    this.expression = expression;
    this.isDescending = isDescending;
  }

  /** The keys with one term. */
  public static Query exact(String index, Term term) {
    return range(index, term, term);
  }

  /** {@link #exact(String, Term)} with a text. */
  public static Query exact(String index, String term) {
    return exact(index, Term.of(term));
  }

  /** {@link #exact(String, Term)} with an integer. */
  public static Query exact(String index, long term) {
    return exact(index, Term.of(term));
  }

  /** {@link #exact(String, Term)} with a decimal number. */
  public static Query exact(String index, BigDecimal term) {
    return exact(index, Term.of(term));
  }

  /** The keys with terms in a range, which includes both ends. */
  public static Query range(String index, Term from, Term to) {
    return new Query(checkedName(index), List.of(from, to));
  }

  /** {@link #range(String, Term, Term)} with texts. */
  public static Query range(String index, String from, String to) {
    return range(index, Term.of(from), Term.of(to));
  }

  /** {@link #range(String, Term, Term)} with integers. */
  public static Query range(String index, long from, long to) {
    return range(index, Term.of(from), Term.of(to));
  }

  /** {@link #range(String, Term, Term)} with decimal numbers. */
  public static Query range(String index, BigDecimal from, BigDecimal to) {
    return range(index, Term.of(from), Term.of(to));
  }

  /** The keys in a range, which includes both ends. They need no entries. */
  public static Query keys(Name from, Name to) {
    return new Query(KEY_INDEX, List.of(Term.ofBytes(from.bytes()), Term.ofBytes(to.bytes())));
  }

  /** All keys of the bucket, in order. They need no entries. */
  public static Query allKeys() {
    return new Query(BUCKET_INDEX, List.of(Term.of("_")));
  }

  /**
   * Keeps only the terms that contain a match. It applies to {@code _bin}, {@code _text} and {@link
   * #keys}.
   *
   * @param regex in the syntax of RE2; each byte of a term is one character
   */
  public Query matching(String regex) {
    return new Query(index, ends, regex, isDescending);
  }

  /**
   * Returns the highest terms first, and the keys of one term from the last to the first. The lower
   * end of a range stays its first argument.
   */
  public Query descending() {
    return new Query(index, ends, expression, true);
  }

  /** Whether the query selects keys by their names, or all. */
  private boolean isOfKeys() {
    return index.equals(KEY_INDEX) || index.equals(BUCKET_INDEX);
  }

  /** The name of an index of any kind, in lower case. Rejects an invalid one. */
  static String checkedName(String index) {
    String name = index.toLowerCase(Locale.ROOT);
    if (IndexEntry.isName(name) || name.endsWith("_num") || name.endsWith("_text")) return name;
    throw new IllegalArgumentException(
        "the name of an index ends in _bin, _int, _num or _text, unlike '" + index + "'");
  }

  /** The part of the URL after the bucket, with the first parameters. */
  String target() {
    StringBuilder target = new StringBuilder("/index/").append(encoded(index));
    for (Term end : ends) target.append('/').append(FormEncoding.encode(end.bytes()));
    // A node ignores one slash at the end.
    if (ends.get(ends.size() - 1).bytes().length == 0) target.append('/');
    // Encoded, because JSON cannot represent terms and keys that are not UTF-8.
    target.append("?encoded=true&return_terms=true");
    if (!expression.isEmpty()) target.append("&term_regex=").append(encoded(expression));
    if (isDescending) target.append("&order=desc");
    return target.toString();
  }

  /** The result for a key that a node returns without its term. */
  Match match(Name key) {
    return new Match(isOfKeys() ? Term.ofBytes(key.bytes()) : ends.get(0), key);
  }

  private static String encoded(String text) {
    return FormEncoding.encode(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String toString() {
    return index
        + " "
        + ends
        + (expression.isEmpty() ? "" : " matching " + expression)
        + (isDescending ? " descending" : "");
  }
}
