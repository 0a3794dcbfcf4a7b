/** The commands that back up, verify, restore and convert data. */
package io.gramme.cli.backup;
