package io.gramme.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The CPU time and memory of a process, from Linux's {@code /proc}; 0 if unknown.
 *
 * @param cpuMicros user and system time so far, with a resolution of 10 ms
 * @param residentBytes resident memory
 * @param anonymousBytes the part of it that is not a mapped file, such as the heap
 * @param peakResidentBytes the most resident memory so far
 */
public record ProcessFigures(
    long cpuMicros, long residentBytes, long anonymousBytes, long peakResidentBytes) {

  private static final ProcessFigures UNKNOWN = new ProcessFigures(0, 0, 0, 0);

  /** USER_HZ is 100 on every machine that runs Java. */
  private static final long MICROS_PER_TICK = 10_000;

  private static final int USER_TIME = 11;
  private static final int SYSTEM_TIME = 12;

  /** The current values of a process. */
  public static ProcessFigures of(long pid) {
    if (pid == 0) return UNKNOWN;
    return of(Path.of("/proc", String.valueOf(pid)));
  }

  /** Reads a directory with the format of {@code /proc/PID}. */
  static ProcessFigures of(Path process) {
    try {
      String status = Files.readString(process.resolve("status"));
      return new ProcessFigures(
          ticks(Files.readString(process.resolve("stat"))) * MICROS_PER_TICK,
          bytes("VmRSS:", status),
          bytes("RssAnon:", status),
          bytes("VmHWM:", status));
    } catch (IOException e) {
      return UNKNOWN;
    }
  }

  /** Counts the fields after the process name, which is in parentheses and can contain anything. */
  private static long ticks(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    return Long.parseLong(fields[USER_TIME]) + Long.parseLong(fields[SYSTEM_TIME]);
  }

  private static long bytes(String field, String status) {
    for (String line : status.split("\n")) {
      if (line.startsWith(field)) {
        return Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024;
      }
    }
    return 0;
  }
}
