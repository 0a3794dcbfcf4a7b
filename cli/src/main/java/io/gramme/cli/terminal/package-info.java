/** What commands read from and write to the terminal and local files. */
package io.gramme.cli.terminal;
