package io.gramme.core.model;

/**
 * The HTTP address of a node, as other machines reach it.
 *
 * @param value {@code host:port}, for example {@code 10.0.0.7:8098} or {@code [::1]:8098}; the port
 *     is 1 to 65535, and an IPv6 address has its shortest form
 */
public record Endpoint(String value) implements Comparable<Endpoint> {

  private static final int MAX_CHARACTERS = 260;
  private static final int MAX_PORT = 65_535;
  private static final int MAX_DIGITS = 5;

  /** Rejects a text that is not a host and a port. */
  public Endpoint {
    if (!isValid(value))
      throw new IllegalArgumentException(
          "'"
              + new Excerpt(value)
              + "' is not host:port, as for example 10.0.0.7:8098 or [2001:db8::7]:8098");
    int colon = value.lastIndexOf(':');
    if (value.startsWith("["))
      value = new Host(value.substring(0, colon)).inUrl() + value.substring(colon);
  }

  /** Whether a text is a host and a port. */
  public static boolean isValid(String text) {
    int colon = text.lastIndexOf(':');
    if (colon < 1 || text.length() > MAX_CHARACTERS) return false;
    return isHost(text.substring(0, colon)) && isPort(text.substring(colon + 1));
  }

  private static boolean isHost(String host) {
    return host.matches("[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?")
        || host.matches("\\[[0-9A-Fa-f:.]+]") && Host.isValid(host);
  }

  private static boolean isPort(String port) {
    if (port.isEmpty() || port.length() > MAX_DIGITS) return false;
    if (!port.chars().allMatch(c -> c >= '0' && c <= '9')) return false;
    int number = Integer.parseInt(port);
    return number >= 1 && number <= MAX_PORT;
  }

  @Override
  public int compareTo(Endpoint other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
