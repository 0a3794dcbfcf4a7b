package io.gramme.cli.copy.input;

import com.fasterxml.jackson.core.JsonProcessingException;

/** A record of JSON exceeds one of the {@link InputLimits}. */
final class ExcessException extends JsonProcessingException {

  private static final long serialVersionUID = 1;

  private final boolean canReadOn;

  /**
   * @param canReadOn whether the parser can still find the end of the record
   */
  ExcessException(String cause, boolean canReadOn) {
    super(cause);
    this.canReadOn = canReadOn;
  }

  boolean canReadOn() {
    return canReadOn;
  }
}
