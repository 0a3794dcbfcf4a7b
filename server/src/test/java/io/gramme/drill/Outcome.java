package io.gramme.drill;

/** The end of a command. */
record Outcome(String command, int exit, String out, String err) {

  static final int REFUSED = 1;
  static final int INTERRUPTED = 130;

  boolean isDone() {
    return exit == 0;
  }

  boolean isInterrupted() {
    return exit == INTERRUPTED;
  }

  boolean says(String words) {
    return err.contains(words) || out.contains(words);
  }

  Outcome requireDone() {
    Fault.require(isDone(), "%s", this);
    return this;
  }

  /** Requires a refusal whose message has the words of a remedy. */
  void requireRefusal(String remedy) {
    Fault.require(
        exit == REFUSED && says(remedy), "no refusal with the remedy '%s': %s", remedy, this);
  }

  @Override
  public String toString() {
    return "'%s' exits with %d: %.900s".formatted(command, exit, (err + out).strip());
  }
}
