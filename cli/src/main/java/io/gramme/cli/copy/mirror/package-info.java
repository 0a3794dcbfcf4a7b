/**
 * Keeps the buckets of a second ring equal to those of a first one, as an import that never ends.
 *
 * <p>Main types: {@link io.gramme.cli.copy.mirror.MirrorCommand}, {@code Mirror} (repeats rounds),
 * {@code Round}, {@code Progress} (what its folder stores), {@code MirrorRecord} (what the target
 * stores). The rule of the package: nothing is written to the target unless the source has accepted
 * a cursor after it was read.
 */
package io.gramme.cli.copy.mirror;
