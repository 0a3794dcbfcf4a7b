package io.gramme.documents;

import java.util.List;

/**
 * The response to {@code POST /admin/reload}: the names of the settings that have changed.
 *
 * @param applied those that the running node uses now
 * @param afterRestart those that need a restart
 */
public record Reload(List<String> applied, List<String> afterRestart) {}
