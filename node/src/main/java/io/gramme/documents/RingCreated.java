package io.gramme.documents;

import java.util.List;

/**
 * The response to {@code POST /admin/ring/create}.
 *
 * @param done the result in words
 * @param notNotified the members that receive the ring later
 */
public record RingCreated(String done, List<String> notNotified) {}
