/**
 * Reads files as people save them: packed or plain, in any encoding, as CSV or as JSON objects.
 *
 * <p>Main types: {@link io.gramme.cli.copy.input.InputFile}, {@link
 * io.gramme.cli.copy.input.CsvTable}, {@link io.gramme.cli.copy.input.JsonObjects}. Nothing here
 * replaces a character or guesses between two readings: the error names the line, the cause, and
 * the option that decides.
 */
package io.gramme.cli.copy.input;
