package io.gramme.documents.overview;

/**
 * A running process that a member has rejected, because another node has its id.
 *
 * @param http the HTTP address of the rejected process
 */
public record RejectedProcess(String id, String http) {}
