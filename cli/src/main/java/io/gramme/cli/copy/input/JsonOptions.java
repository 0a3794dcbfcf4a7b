package io.gramme.cli.copy.input;

import java.util.Optional;

/**
 * The options that decide what the rows of a JSON file are.
 *
 * @param array the path of the array with the rows; empty if the outermost objects are the rows
 * @param typed the form to unwrap; empty to keep the text of each row
 */
public record JsonOptions(Optional<String> array, Optional<TypedJson> typed) {}
