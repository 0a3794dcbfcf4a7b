package io.gramme.cli.session;

import io.gramme.cli.terminal.Console;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The nodes that an option names, with commas between them: {@code h1:8098,h2:8098}.
 *
 * @param option the name of the option
 * @param scheme the scheme of all nodes; empty if the text has none
 * @param addresses host and port of each node, at least one
 */
public record NodeList(String option, Optional<String> scheme, List<String> addresses) {

  /**
   * The commands whose result is the same at every member. All others concern one node, or address
   * the members themselves.
   */
  static final Set<String> COMMANDS_FOR_ANY_NODE =
      Set.of(
          ("get put del renew patch increment counter set map ls count empty index query feed types"
                  + " props apply import export mirror members ring user grant revoke")
              .split(" "));

  public NodeList {
    addresses = List.copyOf(addresses);
  }

  /**
   * Parses the value of an option.
   *
   * @throws IllegalArgumentException if an address is invalid, or if the schemes differ
   */
  public static NodeList parse(String option, String text) {
    List<NodeUrl> urls =
        Arrays.stream(text.split(",", -1)).map(it -> NodeUrl.parse(option, it.strip())).toList();
    List<String> schemes = urls.stream().flatMap(it -> it.scheme().stream()).distinct().toList();
    if (schemes.size() > 1)
      throw new IllegalArgumentException(
          option + " has both http:// and https://; use one of them");
    return new NodeList(
        option,
        schemes.stream().findFirst(),
        urls.stream().map(NodeUrl::address).distinct().toList());
  }

  /** The name of the list in a session. With several nodes, it is the address of none of them. */
  public NodeUrl url() {
    return new NodeUrl(scheme, String.join(",", addresses));
  }

  /** Returns the session of a command with these nodes. */
  public NodeSession session(
      String command, Action.ParsedArguments parsed, NodeClient client, Console console) {
    NodeClient connected = client.with(ConnectionOptions.of(url(), parsed));
    if (addresses.size() == 1) return new NodeSession(connected, addresses.get(0), console);
    boolean mayMove =
        COMMANDS_FOR_ANY_NODE.contains(command)
            || command.equals("status") && parsed.has("--cluster");
    NodeClient routing =
        new NodeListClient(connected, this, command, mayMove, console, new AtomicInteger());
    return new NodeSession(routing, url().address(), console);
  }
}
