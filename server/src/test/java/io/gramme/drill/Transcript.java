package io.gramme.drill;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What a run has done, as commands, and the faults that it has found. Thread-safe. */
final class Transcript {

  private static final int MAX_LINE = 500;

  private final List<String> lines = new ArrayList<>();
  private final List<String> faults = new ArrayList<>();
  private final long startNanos = System.nanoTime();
  private final String folder;

  /** Paths are shown from this folder. */
  Transcript(Path folder) {
    this.folder = folder + "/";
  }

  synchronized void begin(String title) {
    lines.add("[%.1f s] %s".formatted((System.nanoTime() - startNanos) / 1e9, title));
  }

  synchronized void add(String format, Object... arguments) {
    for (String line : format.formatted(arguments).replace(folder, "").lines().toList())
      lines.add("    " + line.substring(0, Math.min(line.length(), MAX_LINE)));
  }

  /** Notes a fault. The run continues if the model is still right about its rings. */
  synchronized void report(String format, Object... arguments) {
    faults.add(format.formatted(arguments).replace(folder, ""));
    add("FAULT: " + format, arguments);
  }

  synchronized List<String> faults() {
    return List.copyOf(faults);
  }

  @Override
  public synchronized String toString() {
    return String.join(System.lineSeparator(), lines);
  }
}
