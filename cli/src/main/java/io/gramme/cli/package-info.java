/**
 * The command line of Gramme: it reads and writes keys, and changes and shows a ring, through any
 * of its nodes.
 *
 * <p>Main types: {@link io.gramme.cli.Gramme} (the program), {@link io.gramme.cli.session.Action}
 * (one command), {@link io.gramme.cli.session.NodeClient} (the HTTP client). The package does not
 * use the Java client, because that client hides tags, headers, refusals and the nodes that took
 * part. The rule of the package: a command depends on the HTTP interface of the nodes only, and a
 * failure is a sentence and an exit code, never a stack trace.
 */
package io.gramme.cli;
