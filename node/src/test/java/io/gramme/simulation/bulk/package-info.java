/**
 * The batches and ranges of import, export and {@code empty}, and the siblings that they must end.
 */
package io.gramme.simulation.bulk;
