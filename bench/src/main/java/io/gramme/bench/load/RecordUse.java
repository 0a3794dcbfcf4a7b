package io.gramme.bench.load;

/**
 * What a scenario does with JSON values.
 *
 * @param isJson whether values are objects, with a field for each entry
 * @param isDeclared whether the bucket declares the indexes; otherwise writes send headers
 * @param batch the number of keys in each read and write; 0 for single requests
 * @param hasValues whether queries return values
 */
record RecordUse(boolean isJson, boolean isDeclared, int batch, boolean hasValues) {

  private static final int MAX_BATCH = 1_000;

  /** Rejects values out of range. */
  RecordUse {
    Scenario.require(batch >= 0 && batch <= MAX_BATCH, "batch", batch);
    if (!isJson && (isDeclared || batch > 0 || hasValues))
      throw new IllegalArgumentException("declared, batch and values need json");
  }

  RecordUse loading() {
    return new RecordUse(isJson, isDeclared, 0, false);
  }
}
