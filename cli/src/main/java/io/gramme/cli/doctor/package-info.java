/** The checks of a machine and of the members of its ring. */
package io.gramme.cli.doctor;
