/**
 * The ring as restore, import and export use it: whole records and properties, in batches.
 *
 * <p>Main types: {@link io.gramme.cli.copy.records.RecordSender} (writes), {@link
 * io.gramme.cli.copy.records.RingRecords} (reads), {@link io.gramme.cli.copy.records.Content} (a
 * key without its clocks). The rule of the package: a result is complete, or a {@link
 * io.gramme.cli.session.StoppedException} says why.
 */
package io.gramme.cli.copy.records;
