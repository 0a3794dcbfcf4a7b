package io.gramme.service.ring;

import io.gramme.documents.TransferStatus;
import java.util.concurrent.CompletionStage;

/**
 * Reports and controls the transfers of this node. Thread-safe. Stages never complete
 * exceptionally.
 */
public interface TransferControl {

  /** The current transfers. */
  TransferStatus status();

  /**
   * Pauses or resumes the transfers, also across restarts.
   *
   * @return false if the transfer service did not answer in time
   */
  CompletionStage<Boolean> pause(boolean isPaused);
}
