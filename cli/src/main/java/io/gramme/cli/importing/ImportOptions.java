package io.gramme.cli.importing;

import java.nio.file.Path;
import java.util.OptionalInt;

/**
 * The options that all sources share.
 *
 * @param state the state directory
 * @param rate the highest number of keys per second, at least 1
 * @param isVerifying whether the command only compares
 * @param isJson whether the result is a JSON document
 */
public record ImportOptions(Path state, OptionalInt rate, boolean isVerifying, boolean isJson) {

  public static final Path DEFAULT_STATE = Path.of("gramme-import");

  public ImportOptions {
    if (rate.orElse(1) < 1) throw new IllegalArgumentException("--rate needs a number above 0");
  }
}
