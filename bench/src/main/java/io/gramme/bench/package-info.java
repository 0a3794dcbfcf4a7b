/**
 * The measuring program {@link io.gramme.bench.Measure}, and those of its commands that have no
 * package of their own.
 *
 * <p>Rule: they use only the HTTP API and check every value by a read.
 */
package io.gramme.bench;
