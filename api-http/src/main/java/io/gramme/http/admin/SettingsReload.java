package io.gramme.http.admin;

import io.gramme.api.limits.Limits;
import io.gramme.service.AdminResult;
import java.util.concurrent.CompletionStage;

/** The settings that an operator can change while the node runs. Thread-safe. */
public interface SettingsReload {

  /** The current limits of single requests. */
  Limits limits();

  /**
   * Reads the configuration again, and applies what can change without a restart. An invalid
   * configuration changes nothing.
   */
  CompletionStage<AdminResult> reload();
}
