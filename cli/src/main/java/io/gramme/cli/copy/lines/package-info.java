/**
 * The lines of an export: their writer and their reader.
 *
 * <p>Main types: {@link io.gramme.cli.copy.lines.ExportLines}, {@link
 * io.gramme.cli.copy.lines.ExportReader}. The reader returns every byte that the writer has
 * received, and rejects a field that it does not know.
 */
package io.gramme.cli.copy.lines;
