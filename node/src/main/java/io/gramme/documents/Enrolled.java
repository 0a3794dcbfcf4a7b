package io.gramme.documents;

/**
 * The response to an {@link EnrolmentRequest}.
 *
 * @param hasRing whether the node that responds has a ring
 */
public record Enrolled(SecretKeys keys, boolean hasRing) {}
