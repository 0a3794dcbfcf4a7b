/**
 * Clients of values, sets and maps, with queries and tokens, and the checks of I1 to I10.
 *
 * <p>Main types: {@link io.gramme.simulation.values.ValueClients} (the kind of key), {@link
 * io.gramme.simulation.values.Oracle} (the checks), {@link io.gramme.simulation.values.Recorder}
 * (what the oracle sees of the replicas). The checks use the true history of each key, never a
 * decision of the store.
 */
package io.gramme.simulation.values;
