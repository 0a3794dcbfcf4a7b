package io.gramme.documents;

/**
 * The response to a command that has succeeded.
 *
 * @param done the result and the next step, in words
 */
public record Confirmation(String done) {}
