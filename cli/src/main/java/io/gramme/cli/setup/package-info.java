/**
 * The set-up of a ring as a value, and the changes that make a ring match it.
 *
 * <p>Main types: {@link io.gramme.cli.setup.Schema} (wanted types and buckets), {@link
 * io.gramme.cli.setup.RingSchema} (those of a ring), {@link io.gramme.cli.setup.SchemaComparison}
 * (the changes between both), {@link io.gramme.cli.setup.Application} (the run of a file, with its
 * users). The rule of the package: a comparison sends no request, and each change can be repeated.
 */
package io.gramme.cli.setup;
