package io.gramme.simulation.vnodes;

import java.util.Optional;

/**
 * The result of a history.
 *
 * @param counts by the ordinal of the {@link Event}
 * @param trace empty unless it was requested
 */
record Verdict(Optional<String> violation, long[] counts, String trace) {}
