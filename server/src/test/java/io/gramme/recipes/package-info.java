/** The tests of the programs in examples/sessions and examples/clients, at nodes that die. */
package io.gramme.recipes;
