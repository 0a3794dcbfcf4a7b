/** The test of the programs in examples/sessions, on a ring whose nodes die. */
package io.gramme.recipes;
