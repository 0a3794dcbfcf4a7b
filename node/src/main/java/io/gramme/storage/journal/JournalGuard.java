package io.gramme.storage.journal;

import io.gramme.storage.files.StorageFailedException;
import java.util.Optional;

/**
 * Lets the journal open and write only while its {@link JournalRoom} allows it. Not thread-safe.
 */
public final class JournalGuard {

  private final JournalRoom room;

  public JournalGuard(JournalRoom room) {
    this.room = room;
  }

  /**
   * Opens or creates the database.
   *
   * @throws StorageFailedException if the disk has no room for that
   */
  public void open(Runnable opening) {
    room.prepareOpening();
    opening.run();
    room.reserve();
  }

  /** The reason why the journal must not write now; empty if it may. */
  public Optional<StorageFailedException> refusal() {
    if (room.allowsWrite()) return Optional.empty();
    return Optional.of(
        new StorageFailedException("No space left for the journal " + room.folder()));
  }

  public void onWritten() {
    room.reserve();
  }
}
