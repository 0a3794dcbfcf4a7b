package io.gramme.soak.history;

/**
 * One request to a node, and its end.
 *
 * @param node number of the node, from 1
 * @param error status and text of the response, or the exception; empty after a success
 */
public record Exchange(int node, Span span, Outcome outcome, String error) {}
