package io.gramme.cli.terminal;

import io.gramme.documents.overview.Installation;

/** The words by which messages name this program and its options. */
public final class Program {

  /** The first word of commands, which depends on the installation. */
  public static final String NAME = Installation.PROGRAM;

  /** The option that selects JSON as the output. */
  public static final String JSON = "--json";

  private Program() {}
}
