package io.gramme.service.overview.findings;

import io.gramme.core.model.NodeId;
import io.gramme.documents.overview.Installation;

/**
 * The command line of an operator.
 *
 * @param program the first word of each command: {@code scripts/gramme}, or {@code gramme} from a
 *     package
 * @param node the option that selects the node, after a blank; empty if the program selects it
 *     without an option
 * @param namespace the namespace of Kubernetes in which each member is a pod with the name of its
 *     id; empty elsewhere
 */
public record CommandLine(String program, String node, String namespace) {

  /** The command line beside a default node. */
  public static final CommandLine DEFAULT = new CommandLine("scripts/gramme", "", "");

  /**
   * The command line beside a node.
   *
   * @param http the HTTP address of the node
   */
  public static CommandLine beside(Installation node, String http) {
    return new CommandLine(node.program(), node.run().isEmpty() ? "" : " --node " + http, "");
  }

  /** The command line of an operator who reaches a node through its pod. */
  public static CommandLine inPod(String namespace, NodeId pod) {
    return new CommandLine(kubectl(namespace) + "exec " + pod + " -- gramme", "", namespace);
  }

  private static String kubectl(String namespace) {
    return "kubectl -n " + namespace + " ";
  }

  boolean hasPods() {
    return !namespace.isEmpty();
  }

  /** The command for a member that does not run. Kubernetes starts a pod, or says why it cannot. */
  public String start(MemberState member) {
    return hasPods()
        ? kubectl(namespace) + "describe pod " + member.id()
        : member.installation().start();
  }

  /** The command that restarts a member, also if it does not respond. */
  String restart(MemberState member) {
    return hasPods()
        ? kubectl(namespace) + "delete pod " + member.id()
        : member.installation().restart();
  }

  /** A program that shows the files of a member. */
  String beside(MemberState member, String command) {
    return hasPods() ? kubectl(namespace) + "exec " + member.id() + " -- " + command : command;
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
