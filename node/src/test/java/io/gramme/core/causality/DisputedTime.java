package io.gramme.core.causality;

/** A time that no peer confirms. */
public record DisputedTime(long millis) implements NodeTime {

  @Override
  public long getAsLong() {
    return millis;
  }

  @Override
  public boolean isDisputed() {
    return true;
  }
}
