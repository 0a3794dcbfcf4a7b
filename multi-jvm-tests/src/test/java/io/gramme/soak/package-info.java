/**
 * Requests to real nodes under seeded faults, for {@code scripts/soak}.
 *
 * <p>Main types: {@link io.gramme.soak.SoakRun}, {@link io.gramme.soak.FaultPlan}, {@link
 * io.gramme.soak.Session}. Rule: this package and those below it use no other code of Gramme, so
 * that a fault of the store cannot also be in its judge.
 */
package io.gramme.soak;
