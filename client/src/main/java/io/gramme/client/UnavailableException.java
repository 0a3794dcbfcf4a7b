package io.gramme.client;

/**
 * Not enough nodes responded in all safe attempts. Try again later. If {@link #mayHaveSucceeded},
 * an attempt of a write may have reached a replica: read the key before you write again.
 */
public final class UnavailableException extends GrammeException {

  private static final long serialVersionUID = 1;

  private final boolean mayHaveSucceeded;

  UnavailableException(String reason, boolean mayHaveSucceeded) {
    super(
        reason
            + (mayHaveSucceeded
                ? "; the operation may have succeeded"
                : "; the operation had no effect"));
    this.mayHaveSucceeded = mayHaveSucceeded;
  }

  /** Whether an attempt of a write may have reached a replica. */
  public boolean mayHaveSucceeded() {
    return mayHaveSucceeded;
  }
}
