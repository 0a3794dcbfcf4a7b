/**
 * Measures an export from backups, without a ring.
 *
 * <p>Main types: {@link io.gramme.bench.export.MeasureExport}, {@link
 * io.gramme.bench.export.StoppedMember}.
 */
package io.gramme.bench.export;
