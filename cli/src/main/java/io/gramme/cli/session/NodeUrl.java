package io.gramme.cli.session;

import io.gramme.core.model.Host;
import java.util.Optional;

/**
 * The address of a node on the command line: {@code h1:8098} or {@code https://h1:8098}.
 *
 * @param scheme {@code http} or {@code https}; empty if the text has none
 * @param address host and port
 */
public record NodeUrl(Optional<String> scheme, String address) {

  static final String HTTPS = "https";
  static final String HTTP = "http";

  private static final String SEPARATOR = "://";
  private static final String HOST_AND_PORT =
      "([A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+(%[A-Za-z0-9._-]+)?]):[0-9]{1,5}";

  /**
   * Parses an address.
   *
   * @param option the name of the option that holds it
   * @throws IllegalArgumentException if it is invalid
   */
  public static NodeUrl parse(String option, String text) {
    for (String scheme : new String[] {HTTP, HTTPS})
      if (text.startsWith(scheme + SEPARATOR))
        return new NodeUrl(
            Optional.of(scheme),
            checked(option, text.substring((scheme + SEPARATOR).length()).replaceFirst("/$", "")));
    return new NodeUrl(Optional.empty(), checked(option, text));
  }

  private static String checked(String option, String node) {
    if (node.matches(HOST_AND_PORT) && Host.isValid(node.substring(0, node.lastIndexOf(':'))))
      return node;
    throw new IllegalArgumentException(
        option + " is host:port, as 10.0.0.7:8098 or [::1]:8098, not " + node);
  }
}
