package io.gramme.documents;

import java.util.List;

/**
 * {@code GET /admin/connect-back}: the ports of the sender that a node reaches.
 *
 * @param address of the sender, as the node sees it
 */
public record ReachedPorts(String address, List<Integer> reached) {}
