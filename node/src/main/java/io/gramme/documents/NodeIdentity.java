package io.gramme.documents;

/**
 * A node and its current start, as it describes them to other nodes.
 *
 * @param capacity in percent of a normal member
 * @param http its address for other nodes, {@code host:port}
 * @param directory the id of its data directory
 * @param startCount how often that directory was opened
 */
public record NodeIdentity(
    String id, int capacity, String zone, String http, String directory, long startCount) {}
