/**
 * Latency in virtual time, in histories whose only fault is an {@link
 * io.gramme.simulation.latency.Illness}.
 */
package io.gramme.simulation.latency;
