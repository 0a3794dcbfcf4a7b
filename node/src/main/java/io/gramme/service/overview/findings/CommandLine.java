package io.gramme.service.overview.findings;

import io.gramme.documents.overview.Installation;

/**
 * The command line of an operator.
 *
 * @param program the first word of each command: {@code scripts/gramme}, or {@code gramme} from a
 *     package
 * @param node the option that selects the node, after a blank; empty if the program selects it
 *     without an option
 */
public record CommandLine(String program, String node) {

  /** The command line beside a default node. */
  public static final CommandLine DEFAULT = new CommandLine("scripts/gramme", "");

  /**
   * The command line beside a node.
   *
   * @param http the HTTP address of the node
   */
  public static CommandLine beside(Installation node, String http) {
    return new CommandLine(node.program(), node.run().isEmpty() ? "" : " --node " + http);
  }

  /** A command for the ring. */
  String command(String arguments) {
    return program + node + " " + arguments;
  }

  /** A command for one member. */
  String commandAt(MemberState member, String arguments) {
    return program + " --node " + member.http() + " " + arguments;
  }
}
