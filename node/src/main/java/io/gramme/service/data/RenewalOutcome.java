package io.gramme.service.data;

import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import java.util.Optional;

/**
 * The outcome of a renewal in a bucket without siblings.
 *
 * @param read the key afterwards
 * @param failure why too few primaries have stored the new expiry. {@code read} then has the one
 *     that was read, and the new one may still take effect
 */
public record RenewalOutcome(ReadOutcome read, Optional<Refusal> failure) {}
