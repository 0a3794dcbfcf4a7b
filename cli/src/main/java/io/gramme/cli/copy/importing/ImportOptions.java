package io.gramme.cli.copy.importing;

import java.nio.file.Path;
import java.util.OptionalInt;

/**
 * The options that all sources share.
 *
 * @param state the state directory
 * @param rate the highest number of keys per second, at least 1
 * @param isVerifying whether the command only compares
 * @param isJson whether the result is a JSON document
 * @param existing what happens to the keys that the ring already has
 */
public record ImportOptions(
    Path state, OptionalInt rate, boolean isVerifying, boolean isJson, ExistingKeys existing) {

  public static final Path DEFAULT_STATE = Path.of("gramme-import");

  public ImportOptions {
    if (rate.orElse(1) < 1) throw new IllegalArgumentException("--rate needs a number above 0");
  }

  /** The options of a run that protects existing keys. */
  public ImportOptions(Path state, OptionalInt rate, boolean isVerifying, boolean isJson) {
    this(state, rate, isVerifying, isJson, ExistingKeys.PROTECT);
  }
}
