package io.gramme.replica.hints;

/** An effect of a {@link DeliveryRound}. Effects are records, so that tests can compare them. */
public sealed interface DeliveryEffect {

  void performOn(Shell shell);

  /** Requests a slice from admission control. */
  record AskSlice() implements DeliveryEffect {
    @Override
    public void performOn(Shell shell) {
      shell.askSlice();
    }
  }

  /**
   * Reads the next page of hints.
   *
   * @param from the position after which the page begins
   * @param maxHints the maximum number of hints, at least 1
   * @param bytes the maximum size of the page; its first hint may be larger
   */
  record Read(HintCursor from, int maxHints, long bytes) implements DeliveryEffect {
    @Override
    public void performOn(Shell shell) {
      shell.read(from, maxHints, bytes);
    }
  }

  /** Sends a hint to its recipient. */
  record Send(long request, AddressedHint hint) implements DeliveryEffect {
    @Override
    public void performOn(Shell shell) {
      shell.send(request, hint);
    }
  }

  /** Records on disk that the target needs a repair of the partition. */
  record RequireRepair(long request, int partition) implements DeliveryEffect {
    @Override
    public void performOn(Shell shell) {
      shell.requireRepair(request, partition);
    }
  }

  /** Compares the stored hint with the hint that was sent. */
  record Check(long request, AddressedHint hint) implements DeliveryEffect {
    @Override
    public void performOn(Shell shell) {
      shell.check(request, hint);
    }
  }

  /**
   * Removes the hint. The shell does so in the same turn as the comparison, so no write comes
   * between.
   */
  record Remove(AddressedHint hint) implements DeliveryEffect {
    @Override
    public void performOn(Shell shell) {
      shell.remove(hint);
    }
  }

  /**
   * The actor that performs the effects. It has one method per effect, so a new effect does not
   * compile until every shell performs it.
   */
  interface Shell {
    void askSlice();

    void read(HintCursor from, int maxHints, long bytes);

    void send(long request, AddressedHint hint);

    void requireRepair(long request, int partition);

    void check(long request, AddressedHint hint);

    void remove(AddressedHint hint);
  }
}
