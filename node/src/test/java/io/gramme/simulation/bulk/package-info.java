/** The batches and ranges of import, export and {@code empty}, as a kind of key. */
package io.gramme.simulation.bulk;
