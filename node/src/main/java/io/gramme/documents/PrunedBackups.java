package io.gramme.documents;

/**
 * The response to {@code POST /admin/backups/prune}.
 *
 * @param pruned the number of deleted backups
 */
public record PrunedBackups(int pruned) {}
