package io.gramme.repair.antientropy;

/** An effect of a {@link SessionRound} that the {@link SessionRunner} performs. */
public sealed interface SessionEffect {
  void performOn(Shell shell);

  /** Sends a question to one side, or repeats it. */
  record Ask(long number, Side side, Question question) implements SessionEffect {
    @Override
    public void performOn(Shell shell) {
      shell.ask(number, side, question);
    }
  }

  /** Requests a slice. {@link SessionRound#onSlice} follows. */
  record AskForSlice() implements SessionEffect {
    @Override
    public void performOn(Shell shell) {
      shell.askForSlice();
    }
  }

  /** Reports the outcome of the session. */
  record Report(SessionOutcome outcome) implements SessionEffect {
    @Override
    public void performOn(Shell shell) {
      shell.report(outcome);
    }
  }

  /** Performs the effects. Each effect has a method, so that no shell can omit one. */
  interface Shell {
    void ask(long number, Side side, Question question);

    void askForSlice();

    void report(SessionOutcome outcome);
  }
}
