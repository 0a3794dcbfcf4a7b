package io.gramme.client;

/**
 * One result of a {@link Query}, with the state of its key.
 *
 * @param term as in {@link Match}
 * @param key of the values
 * @param found as a read returns it; at least one of its values has the term
 * @param <T> the type of the values
 */
public record ValueMatch<T>(Term term, Name key, Found<T> found) {}
