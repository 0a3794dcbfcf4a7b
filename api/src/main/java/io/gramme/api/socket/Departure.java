package io.gramme.api.socket;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * Limits the age of connections while the node leaves its ring. A load balancer ends no established
 * connection, so only a new one takes its client to another node. Thread-safe.
 *
 * <p>A client that still returns after a long time has chosen this node itself. Its connections
 * last longer and longer, because a transfer can take hours. All times are those of {@link
 * System#nanoTime}.
 */
public final class Departure {

  /** A load balancer needs some seconds to notice the departure. */
  public static final Duration MIN_LIFETIME = Duration.ofSeconds(2);

  /** The time since the start of the departure, divided by the lifetime of a new connection. */
  private static final int LIFETIMES = 4;

  private final BooleanSupplier isLeaving;
  private volatile OptionalLong sinceNanos = OptionalLong.empty();

  public Departure(BooleanSupplier isLeaving) {
    this.isLeaving = isLeaving;
  }

  /** Reads whether the node leaves. One thread at a time calls it. */
  public void update(long nowNanos) {
    if (!isLeaving.getAsBoolean()) sinceNanos = OptionalLong.empty();
    else if (sinceNanos.isEmpty()) sinceNanos = OptionalLong.of(nowNanos);
  }

  /** Whether a connection should close at its next pause between two requests. */
  public boolean ends(long openedNanos, long nowNanos) {
    OptionalLong since = sinceNanos;
    return since.isPresent()
        && nowNanos - openedNanos
            > Math.max(MIN_LIFETIME.toNanos(), (openedNanos - since.getAsLong()) / LIFETIMES);
  }
}
