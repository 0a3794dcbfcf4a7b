package io.gramme.documents;

/**
 * The response to {@code POST /admin/ring/commit}.
 *
 * @param done the result and the next step, in words
 * @param epoch of the new ring
 * @param id of the new ring
 */
public record RingCommitted(String done, long epoch, String id) {}
