package io.gramme.replica.hints;

/** The position from which the next page of hints is read. */
public sealed interface HintCursor {

  record Start() implements HintCursor {}

  /** The position after a hint. The hint may have been removed since. */
  record After(HintPosition position) implements HintCursor {}

  record End() implements HintCursor {}
}
