package io.gramme.cli.terminal;

/**
 * A progress bar of text.
 *
 * @param done the finished work
 * @param total all work, at least {@code done}
 * @param unit the unit of the work, in the plural
 */
public record ProgressBar(long done, long total, String unit) {

  public static final String BYTES = "bytes";

  private static final int WIDTH = 30;
  private static final int PERCENT = 100;

  /** Returns the bar with the percentage and the counts. */
  public String line() {
    int filled = total == 0 ? WIDTH : (int) (done * WIDTH / total);
    long percent = total == 0 ? PERCENT : done * PERCENT / total;
    String counts =
        unit.equals(BYTES)
            ? new Quantity(done).bytes() + " of " + new Quantity(total).bytes()
            : "%d of %d %s".formatted(done, total, unit);
    return "[%s%s] %3d %%  %s"
        .formatted("#".repeat(filled), ".".repeat(WIDTH - filled), percent, counts);
  }
}
