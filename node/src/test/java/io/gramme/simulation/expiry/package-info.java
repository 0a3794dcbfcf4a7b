/**
 * Maps that expire. {@link io.gramme.simulation.expiry.ExpiringMaps} updates them, and {@code
 * MapHistory} judges what each replica and each read shows.
 */
package io.gramme.simulation.expiry;
