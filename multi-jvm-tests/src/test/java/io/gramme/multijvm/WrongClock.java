package io.gramme.multijvm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Starts processes with a wrong clock, through libfaketime. All clocks of the process must be
 * wrong: if only the time of day is, the library changes the length of waits, and a JVM hangs.
 *
 * @param library the version of the library for programs with several threads
 */
record WrongClock(Path library) {

  private static final Path LIBRARIES = Path.of("/usr/lib");

  /** Finds the library of Debian's package libfaketime. */
  static WrongClock find() {
    try (Stream<Path> folders = Files.list(LIBRARIES)) {
      return folders
          .map(folder -> folder.resolve("faketime/libfaketimeMT.so.1"))
          .filter(Files::exists)
          .findFirst()
          .map(WrongClock::new)
          .orElseThrow(() -> new AssertionError("Debian's package libfaketime is not installed"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The beginning of a command, which the process replaces.
   *
   * @param difference for example {@code +5m}
   */
  List<String> launcher(String difference) {
    return List.of("env", "LD_PRELOAD=" + library, "FAKETIME=" + difference);
  }
}
