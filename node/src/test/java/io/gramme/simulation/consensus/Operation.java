package io.gramme.simulation.consensus;

import java.util.Locale;

/**
 * A request for one key and its result, as the client has seen them. It uses no type of the store.
 *
 * @param condition {@link Condition#NONE} for a read
 * @param value what a put writes, which no other put writes; what a read has returned; otherwise
 *     {@link #NO_VALUE}
 * @param leaseMillis the time after which the value of a put expires; 0 if it stays
 * @param revision the revision in the response; 0 if it has none
 * @param beginMillis true time of the request
 * @param endMillis true time of the response, or at which the client gave up
 */
record Operation(
    Kind kind,
    Condition condition,
    String value,
    long leaseMillis,
    Result result,
    long revision,
    long beginMillis,
    long endMillis) {

  static final String NO_VALUE = "";

  enum Kind {
    GET,
    PUT,
    DELETE
  }

  enum Result {
    /** A read has a result, or a write took effect. */
    DONE,
    /** The condition did not hold, or a delete found no value. */
    CONDITION_FAILED,
    /** The store reports that nothing changed. */
    REFUSED,
    /** A write takes effect at most once, at any time after its begin. */
    UNKNOWN
  }

  /**
   * What a write requires of the key.
   *
   * @param revision the required revision of a value; 0 for any
   */
  record Condition(boolean allowsValue, boolean allowsNoValue, long revision) {
    static final Condition NONE = new Condition(true, true, 0);
    static final Condition ABSENT = new Condition(false, true, 0);
    static final Condition PRESENT = new Condition(true, false, 0);

    static Condition ofRevision(long revision) {
      return new Condition(true, false, revision);
    }

    @Override
    public String toString() {
      if (revision > 0) return " if revision " + revision;
      if (allowsValue == allowsNoValue) return "";
      return allowsValue ? " if present" : " if absent";
    }
  }

  /** A request that has no result yet. */
  static Operation of(Kind kind, Condition condition, String value, long leaseMillis, long now) {
    return new Operation(kind, condition, value, leaseMillis, Result.UNKNOWN, 0, now, now);
  }

  Operation ended(Result how, long itsRevision, long nowMillis) {
    return new Operation(
        kind, condition, value, leaseMillis, how, itsRevision, beginMillis, nowMillis);
  }

  /** This read with its result. */
  Operation returned(String found, long itsRevision, long nowMillis) {
    return new Operation(
        kind, condition, found, 0, Result.DONE, itsRevision, beginMillis, nowMillis);
  }

  boolean hasValue() {
    return !value.equals(NO_VALUE);
  }

  /** Whether the operation changes the key if it takes effect. */
  boolean isChange() {
    return kind != Kind.GET && (result == Result.DONE || result == Result.UNKNOWN);
  }

  /** The time by which the operation has taken effect, if it ever does. */
  long latestMillis() {
    return result == Result.UNKNOWN ? Long.MAX_VALUE : endMillis;
  }

  /** The request without its result. */
  String request() {
    return kind.name().toLowerCase(Locale.ROOT)
        + (kind == Kind.PUT ? " " + value : "")
        + (leaseMillis > 0 ? " for " + leaseMillis + " ms" : "")
        + condition;
  }

  @Override
  public String toString() {
    String found = hasValue() ? value : "no value";
    return "%s, %d to %d ms: %s%s"
        .formatted(
            request(),
            beginMillis,
            endMillis,
            kind == Kind.GET && result == Result.DONE ? found : result,
            revision > 0 ? ", revision " + revision : "");
  }
}
