package io.gramme.cli.doctor;

import io.gramme.core.model.NodeId;
import io.gramme.storage.NextStart;
import io.gramme.storage.engine.DirectoryRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Checks whether the node can start on its data directory.
 *
 * @param configured the id in the settings
 * @param isRunning whether the node runs, and so has the lock of the directory
 */
record DirectoryCheck(Path root, Optional<NodeId> configured, boolean isRunning) {

  private static final String CHECK = "directory";

  Diagnosis diagnose() {
    if (isHidden()) return Diagnosis.good(CHECK, "unknown, because this user cannot read " + root);
    try {
      NextStart start = new NextStart(root);
      if (!isRunning) start.requireFree();
      return Diagnosis.good(
          CHECK,
          start
              .id(configured)
              .map(id -> "the node starts on " + root + " as " + id)
              .orElse("the first start on " + root + " creates a random id"));
    } catch (DirectoryRefusedException e) {
      return new Diagnosis(CHECK, e.getMessage(), "The node does not start before that.");
    } catch (IOException e) {
      return new Diagnosis(CHECK, e.toString(), "Check the owner and the disk of " + root + ".");
    }
  }

  /** Whether the node would start with this id. Also true if that is unknown. */
  boolean mayHaveId(String id) {
    try {
      return isHidden()
          ? configured.map(it -> it.value().equals(id)).orElse(true)
          : new NextStart(root).id(configured).filter(it -> it.value().equals(id)).isPresent();
    } catch (DirectoryRefusedException | IOException e) {
      return true;
    }
  }

  private boolean isHidden() {
    return Files.isDirectory(root) && !Files.isReadable(root);
  }
}
