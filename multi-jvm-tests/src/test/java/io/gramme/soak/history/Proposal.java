package io.gramme.soak.history;

/**
 * The intended effect of a write to a consistent key. No two writes of a run have the same value.
 *
 * @param value the new value; empty for a delete
 * @param leaseSeconds the lifetime of the value; 0 if it does not expire
 */
public record Proposal(String value, int leaseSeconds, Condition condition) {

  public static Proposal put(String value, Condition condition) {
    return new Proposal(value, 0, condition);
  }

  public static Proposal delete(Condition condition) {
    return new Proposal("", 0, condition);
  }

  public boolean hasValue() {
    return !value.isEmpty();
  }

  @Override
  public String toString() {
    if (!hasValue()) return "the delete " + condition;
    String lease = leaseSeconds == 0 ? "" : " for " + leaseSeconds + " s";
    return "the put of " + value + lease + " " + condition;
  }
}
