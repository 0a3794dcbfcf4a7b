package io.gramme.http.app;

import io.gramme.process.NodeProgram;

/** The main class of a node. */
public final class Main {

  private Main() {}

  public static void main(String[] arguments) {
    NodeProgram.runAndExit();
  }
}
