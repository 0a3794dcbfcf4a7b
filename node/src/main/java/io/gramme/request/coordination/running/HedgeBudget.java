package io.gramme.request.coordination.running;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the requests that ask a second node before their replica timeout, so that they cannot feed
 * an overload. Thread-safe.
 */
final class HedgeBudget {
  static final int REQUESTS_PER_HEDGE = 20;

  /** All requests that wait for a node become overdue together when it pauses. */
  static final int MAX_BURST = 100;

  private static final int FIRST_BURST = 10;

  private final AtomicInteger credit = new AtomicInteger(FIRST_BURST * REQUESTS_PER_HEDGE);

  /** Only one thread calls it. */
  void onRequest() {
    if (credit.get() < MAX_BURST * REQUESTS_PER_HEDGE) credit.incrementAndGet();
  }

  /** Takes the credit for one hedge, if there is enough. */
  boolean take() {
    return credit.getAndUpdate(it -> it < REQUESTS_PER_HEDGE ? it : it - REQUESTS_PER_HEDGE)
        >= REQUESTS_PER_HEDGE;
  }
}
