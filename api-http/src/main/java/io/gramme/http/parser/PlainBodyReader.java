package io.gramme.http.parser;

/** Reads a body of known length. */
final class PlainBodyReader implements BodyReader {

  private long remaining;

  PlainBodyReader(long bodyBytes) {
    this.remaining = bodyBytes;
  }

  @Override
  public void read(Input input, Pieces pieces) {
    while (remaining > 0 && !input.isEmpty() && !pieces.isFull())
      remaining -= pieces.add(input, remaining);
  }

  @Override
  public boolean isComplete() {
    return remaining == 0;
  }
}
