package io.gramme.client;

import java.util.Collections;
import java.util.Map;

/** Some keys of a {@code putAll} or {@code deleteAll} have failed. All others have succeeded. */
public final class IncompleteBatchException extends GrammeException {

  private static final long serialVersionUID = 1;

  private final transient Map<Name, GrammeException> failures;

  IncompleteBatchException(Map<Name, GrammeException> failures, int keys) {
    super(
        "%d of %d keys have failed; the first is %s"
            .formatted(failures.size(), keys, failures.keySet().iterator().next()),
        failures.values().iterator().next());
    this.failures = Collections.unmodifiableMap(failures);
  }

  /** The exception that a single operation would have thrown, for each key that has failed. */
  public Map<Name, GrammeException> failures() {
    return failures;
  }
}
