/** The form of a command, and its connection to a node. */
package io.gramme.cli.session;
