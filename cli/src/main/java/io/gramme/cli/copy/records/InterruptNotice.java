package io.gramme.cli.copy.records;

import io.gramme.cli.session.NodeSession;
import io.gramme.cli.terminal.Console;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Tells the operator that a signal has ended long work. The signal also deletes the work folder of
 * backups, and the failures that follow look like a damaged backup.
 */
public final class InterruptNotice {

  private InterruptNotice() {}

  /**
   * Runs the work. After a signal, it prints the sentence, and neither returns nor throws.
   *
   * @param isJson whether to print the sentence also as a document
   */
  public static <T> T during(Supplier<T> work, String sentence, Console console, boolean isJson) {
    Thread notice = new Thread(() -> print(sentence, console, isJson), "interrupt-notice");
    Runtime.getRuntime().addShutdownHook(notice);
    try {
      return work.get();
    } finally {
      removeOrAwaitExit(notice);
    }
  }

  private static void print(String sentence, Console console, boolean isJson) {
    console.endProgress();
    console.errorLine(sentence);
    if (isJson) console.document(NodeSession.document("error", sentence));
  }

  private static void removeOrAwaitExit(Thread notice) {
    try {
      Runtime.getRuntime().removeShutdownHook(notice);
    } catch (IllegalStateException exiting) {
      while (true) LockSupport.park();
    }
  }
}
