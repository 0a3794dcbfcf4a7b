/**
 * Copies keys into a ring and out of it: the commands {@code import}, {@code export} and {@code
 * mirror}.
 *
 * <p>{@code importing} copies the keys of a source, which {@code files} and {@code riak} provide,
 * and {@code mirror} repeats that between two rings. {@code input} and {@code lines} have the
 * formats of files, and {@code records} reads and writes the ring.
 */
package io.gramme.cli.copy;
