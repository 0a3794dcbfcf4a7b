/**
 * The functions that change a stored value in place.
 *
 * <p>Main types: {@link io.gramme.core.patch.ChangeKind}, {@link io.gramme.core.patch.Patch}. Each
 * function is pure and bounded, because it runs in the actor of a consensus round.
 */
package io.gramme.core.patch;
