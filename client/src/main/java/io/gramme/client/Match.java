package io.gramme.client;

/**
 * One result of a {@link Query}. A range returns a key once for each of its terms in the range.
 *
 * @param term the term that has matched; in a query of keys, the bytes of the key
 * @param key of a value with this term
 */
public record Match(Term term, Name key) {}
