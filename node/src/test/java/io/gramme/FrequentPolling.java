package io.gramme;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Makes Awaitility check conditions every few milliseconds. By default, it first waits for 100 ms,
 * although most conditions become true much earlier. Its limit of ten seconds is too short for a
 * busy machine. JUnit loads this extension for all tests.
 */
public final class FrequentPolling implements BeforeAllCallback {

  private static final Duration INTERVAL = Duration.ofMillis(5);
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @Override
  public void beforeAll(ExtensionContext context) {
    Awaitility.setDefaultPollDelay(Duration.ZERO);
    Awaitility.setDefaultPollInterval(INTERVAL);
    Awaitility.setDefaultTimeout(LIMIT);
  }
}
