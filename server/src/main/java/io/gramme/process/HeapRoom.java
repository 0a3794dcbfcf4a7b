package io.gramme.process;

import com.typesafe.config.ConfigException;
import io.gramme.config.Configuration;
import io.gramme.config.MemoryBudget;
import io.gramme.config.SettingRefusedException;

/**
 * The program from which the launcher learns the memory settings before it starts the JVM of a
 * node. It prints the limit of the process and the largest heap that fits, in MiB.
 */
public final class HeapRoom {

  private static final int MEBIBYTE_BITS = 20;

  private HeapRoom() {}

  /** Exits with 1 for invalid settings. The node then reports them. */
  public static void main(String[] arguments) {
    try {
      MemoryBudget budget = MemoryBudget.from(Configuration.load());
      System.out.println(
          (budget.limitBytes() >> MEBIBYTE_BITS)
              + " "
              + (budget.largestHeapBytes() >> MEBIBYTE_BITS));
    } catch (SettingRefusedException | ConfigException e) {
      System.exit(1);
    }
  }
}
