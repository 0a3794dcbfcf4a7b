package io.gramme.soak.history;

/** An interval of time, in microseconds since the start of a run. */
public record Span(long beginMicros, long endMicros) {

  /** Whether this interval ends before another one begins. */
  public boolean precedes(Span other) {
    return endMicros < other.beginMicros;
  }

  public boolean contains(Span other) {
    return beginMicros <= other.beginMicros && other.endMicros <= endMicros;
  }
}
