package io.gramme.multijvm;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Arguments that shorten documented commands from minutes to seconds. The last value of an option
 * applies. All other commands run unchanged.
 *
 * @param appended the arguments by command, without its comment
 */
record ShortForms(Map<String, String> appended) {

  /** Short benchmark scenarios on the running nodes, without warm-up and with few small keys. */
  private static final String A_MOMENT =
      "--running --warm-up none --set warmup=0s --set length=100ms --set rate=100"
          + " --set connections=4 --set keys=40 --set value-bytes=100";

  private static final String FEW_RINGS = "--rings 60 --sizes 40";

  /** The short forms for the documentation. */
  static ShortForms ofTheDocumentation() {
    return new ShortForms(
        Map.ofEntries(
            Map.entry("scripts/demo", "--limit 200"),
            Map.entry("scripts/load-orders", "--limit 100"),
            Map.entry("scripts/bench", A_MOMENT),
            Map.entry("scripts/bench growth", A_MOMENT),
            Map.entry("scripts/bench --running open-4000", A_MOMENT),
            Map.entry("scripts/bench --plot target/plots figures", A_MOMENT),
            Map.entry("scripts/ycsb", "--records 200 --threads 4 --seconds 2 A"),
            Map.entry("scripts/bench --micro Siblings", "-f 1 -wi 0 -i 1 -r 10ms"),
            Map.entry("scripts/ring-lab", FEW_RINGS),
            Map.entry("scripts/ring-lab --svg target/ring-lab", FEW_RINGS),
            Map.entry("scripts/fuzz", "--requests 300 --threads 4"),
            Map.entry("scripts/measure-mirror --keys 1000000", "--keys 200 --seconds 0")));
  }

  /** The command to run for a documented line. */
  String of(String line) {
    String command = command(line);
    return appended.containsKey(command) ? command + " " + appended.get(command) : line;
  }

  /** The short forms that match none of these lines. */
  Set<String> missingFrom(Set<String> lines) {
    Set<String> others = new TreeSet<>(appended.keySet());
    lines.forEach(line -> others.remove(command(line)));
    return others;
  }

  private static String command(String line) {
    return line.replaceFirst(" +#.*", "");
  }
}
