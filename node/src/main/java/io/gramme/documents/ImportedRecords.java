package io.gramme.documents;

import java.util.List;
import java.util.Optional;

/**
 * The response to {@code POST /internal/records}: a quorum has stored each record of the batch.
 *
 * @param done a sentence for operators
 * @param pendingRepair the members that lack replicas until a range repair
 * @param start names the data directory and the start of the node
 * @param directories the ids of the data directories of all members; only for a batch without
 *     records
 */
public record ImportedRecords(
    String done,
    int records,
    List<String> pendingRepair,
    Optional<String> start,
    Optional<List<String>> directories) {}
