package io.gramme.soak.history;

/**
 * One result of a query. Each value has one entry, whose term names its key and the value. The
 * results for a key therefore show its values, as a read does.
 */
public record Match(String term, String key) {

  private static final String SEPARATOR = ":";

  /** The result for a value of a key. */
  public static Match of(Key key, String value) {
    return new Match(key.name() + SEPARATOR + value, key.name());
  }

  /** The value that the term names; the whole term if it does not begin with the key. */
  public String value() {
    return term.startsWith(key + SEPARATOR) ? term.substring((key + SEPARATOR).length()) : term;
  }
}
