/** The commands that show and change a ring. */
package io.gramme.cli.ring;
