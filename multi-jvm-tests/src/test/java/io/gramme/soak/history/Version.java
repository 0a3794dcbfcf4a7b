package io.gramme.soak.history;

/**
 * The state of a consistent key.
 *
 * @param value the value; empty if the key has none
 * @param revision the revision of the value; 0 if the key has none
 */
public record Version(String value, long revision) {

  public static final Version NONE = new Version("", 0);

  public boolean hasValue() {
    return revision != 0;
  }

  @Override
  public String toString() {
    return hasValue() ? value + " with revision " + revision : "no value";
  }
}
