/** The commands for keys, data types and bucket types. */
package io.gramme.cli.keys;
