/**
 * Rival conditional writes beside plain ones, in ordinary buckets.
 *
 * <p>Main types: {@link io.gramme.simulation.conditions.ConditionClients} (the kind of key), {@link
 * io.gramme.simulation.conditions.KeyHistory} (the checks). What a write has checked follows from
 * the read of its client and from the responses of the replicas, never from its own past.
 */
package io.gramme.simulation.conditions;
