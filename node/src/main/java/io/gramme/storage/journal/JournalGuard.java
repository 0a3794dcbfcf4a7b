package io.gramme.storage.journal;

import io.gramme.storage.files.StorageFailedException;
import java.util.Optional;

/**
 * Lets the journal open and write only while its {@link JournalRoom} allows it, and never after a
 * failed write. Not thread-safe.
 */
public final class JournalGuard {

  private final JournalRoom room;
  private Optional<Throwable> failure = Optional.empty();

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
    if (failure.isPresent())
      return Optional.of(
          new StorageFailedException(
              "The journal accepts no writes after a failed one. Check the disk, and restart the"
                  + " node",
              failure.get()));
    if (room.allowsWrite()) return Optional.empty();
    return Optional.of(
        new StorageFailedException("No space left for the journal " + room.folder()));
  }

  public void onWritten() {
    room.reserve();
  }

  /** LevelDB would append to a half-written record, and no start could read what follows. */
  public void onFailed(Throwable cause) {
    failure = Optional.of(cause);
  }
}
