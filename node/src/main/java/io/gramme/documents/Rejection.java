package io.gramme.documents;

import java.util.List;

/**
 * The response to a command that a node has rejected, with status 409.
 *
 * @param refused the reasons
 */
public record Rejection(List<String> refused) {}
