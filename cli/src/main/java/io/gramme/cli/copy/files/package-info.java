/**
 * The commands {@code import} and {@code export}, and files as their sources and targets.
 *
 * <p>Main types: {@link io.gramme.cli.copy.files.FileCommands}, {@link
 * io.gramme.cli.copy.files.FileSource}, {@link io.gramme.cli.copy.files.Export}. An export receives
 * its name and its last line only when it is complete.
 */
package io.gramme.cli.copy.files;
