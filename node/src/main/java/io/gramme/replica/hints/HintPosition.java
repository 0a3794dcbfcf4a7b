package io.gramme.replica.hints;

import io.gramme.core.model.Key;

/**
 * The position of a hint among the hints of its target. Hints are stored and read in the order of
 * partition and key.
 */
public record HintPosition(int partition, Key key) {}
