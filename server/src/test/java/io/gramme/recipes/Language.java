package io.gramme.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A language of the programs in examples/clients. */
enum Language {
  PYTHON("python3", ".py"),
  JAVASCRIPT("node", ".mjs");

  private final String runtime;
  private final String extension;

  Language(String runtime, String extension) {
    this.runtime = runtime;
    this.extension = extension;
  }

  static Map<String, String> nodes(String... addresses) {
    return Map.of("GRAMME_NODE", String.join(",", addresses));
  }

  /** Runs an example, and returns the exit code and the output. */
  String run(Map<String, String> variables, String program, String... arguments)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(program + extension));
    words.addAll(List.of(arguments));
    Process process = start(variables, words);
    String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    return process.waitFor() + " " + output;
  }

  /** Starts the runtime in the folder of the examples. */
  Process start(Map<String, String> variables, List<String> arguments) throws IOException {
    var command = new ProcessBuilder(runtime).directory(new File("../examples/clients"));
    command.command().addAll(arguments);
    command.environment().keySet().removeIf(name -> name.startsWith("GRAMME_"));
    command.environment().putAll(variables);
    return command.redirectErrorStream(true).start();
  }
}
