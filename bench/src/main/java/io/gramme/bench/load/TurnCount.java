package io.gramme.bench.load;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option with the number of {@link Turns}. An interval needs at least two. */
final class TurnCount {

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  private int value;

  TurnCount(int byDefault) {
    value = byDefault;
  }

  @Option(names = "--turns", description = "measured turns of each side per scenario")
  void set(int turns) {
    if (turns < 2) throw new ParameterException(spec.commandLine(), "--turns must be at least 2");
    value = turns;
  }

  int value() {
    return value;
  }
}
