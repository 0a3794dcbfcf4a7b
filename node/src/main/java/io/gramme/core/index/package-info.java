/**
 * Secondary indexes as values: their names, their terms, and the entries that a key has.
 *
 * <p>Main types: {@link io.gramme.core.index.IndexName}, {@link io.gramme.core.index.TermRange},
 * {@link io.gramme.core.index.RecordTerms}. Rule: the entries of a key depend only on its siblings,
 * so replicas with equal records have equal entries.
 */
package io.gramme.core.index;
