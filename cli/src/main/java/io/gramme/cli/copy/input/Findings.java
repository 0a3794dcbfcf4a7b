package io.gramme.cli.copy.input;

import java.util.List;

/**
 * What the check of a file has found.
 *
 * @param form sentences with the format and the columns
 * @param differsFromEarlierVersions whether version 0.2.0 can read other rows or terms with the
 *     same options. Its position in this file must then not count
 */
public record Findings(
    List<String> form, List<String> warnings, boolean differsFromEarlierVersions) {}
