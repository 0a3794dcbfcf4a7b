/**
 * Copies the keys of a source into a ring, or compares them with it.
 *
 * <p>Main types: {@link io.gramme.cli.copy.importing.Import} (the entry), {@link
 * io.gramme.cli.copy.importing.Source} (a file or another store), {@link
 * io.gramme.cli.copy.importing.KeyChange} (the decision for one key). The rule of the package: each
 * item of a source has exactly one outcome, and a run writes a key at most once.
 */
package io.gramme.cli.copy.importing;
