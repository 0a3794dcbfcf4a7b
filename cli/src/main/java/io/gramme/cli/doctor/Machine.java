package io.gramme.cli.doctor;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What Linux reports about this machine. A value is empty if the system does not report it.
 *
 * @param root the root folder, so that tests can use another one
 * @param process the process whose limits apply: the id of the node, or {@code self} before a start
 */
record Machine(Path root, String process) {

  private static final long KIBIBYTE = 1024;
  private static final Set<String> TIME_SERVICES =
      Set.of("chronyd", "ntpd", "ntpsec", "systemd-timesyn", "ptp4l", "phc2sys");

  /** Returns a soft limit of the process; {@link Long#MAX_VALUE} without a limit. */
  OptionalLong limit(String name) {
    return line("proc/" + process + "/limits", name)
        .map(line -> line.substring(name.length()).strip().split(" +")[0])
        .map(word -> word.equals("unlimited") ? Long.MAX_VALUE : Long.parseLong(word))
        .map(OptionalLong::of)
        .orElseGet(OptionalLong::empty);
  }

  /** Returns the swap space in use, in bytes. */
  long swapBytes() {
    return memory("SwapTotal:").orElse(0) - memory("SwapFree:").orElse(0);
  }

  private OptionalLong memory(String name) {
    return line("proc/meminfo", name)
        .map(line -> OptionalLong.of(Long.parseLong(line.replaceAll("\\D", "")) * KIBIBYTE))
        .orElseGet(OptionalLong::empty);
  }

  /**
   * Returns the mode of transparent huge pages: {@code always}, {@code madvise} or {@code never}.
   */
  Optional<String> hugePages() {
    return text("sys/kernel/mm/transparent_hugepage/enabled")
        .map(text -> text.replaceAll(".*\\[(.*)].*", "$1"));
  }

  /** Returns whether the clock belongs to the host of this container. */
  boolean isContainer() {
    return Files.exists(root.resolve(".dockerenv"))
        || Files.exists(root.resolve("run/.containerenv"));
  }

  /** Returns the service that sets the clock. */
  Optional<String> timeService() {
    Set<String> running = new HashSet<>();
    try (DirectoryStream<Path> processes =
        Files.newDirectoryStream(root.resolve("proc"), "[0-9]*")) {
      for (Path each : processes)
        text("proc/" + each.getFileName() + "/comm").ifPresent(running::add);
    } catch (IOException e) {
      return Optional.empty();
    }
    running.retainAll(TIME_SERVICES);
    return running.stream().findFirst();
  }

  private Optional<String> line(String file, String begin) {
    return text(file)
        .flatMap(
            text -> Arrays.stream(text.split("\n")).filter(it -> it.startsWith(begin)).findFirst());
  }

  private Optional<String> text(String file) {
    try {
      return Optional.of(Files.readString(root.resolve(file)).strip());
    } catch (IOException e) {
      // A process has ended, or the system does not have this file.
      return Optional.empty();
    }
  }
}
