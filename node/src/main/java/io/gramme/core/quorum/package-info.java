/**
 * Counts answers and decides when a quorum is reached or out of reach.
 *
 * <p>A quorum that was reached stays reached. A quorum is out of reach only if no combination of
 * outstanding answers can complete it.
 */
package io.gramme.core.quorum;
