package io.gramme.core.model;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;

/**
 * A host name or an IP address. Equal IPv6 addresses have equal texts, whatever their original
 * notation.
 *
 * @param text a name, an IPv4 address, or an IPv6 address in its shortest form (RFC 5952) without
 *     brackets
 */
public record Host(String text) {

  private static final String NAME = "[^\\s\\p{Cntrl}/:@?#%\\[\\]\"'\\\\]{1,253}";
  private static final String ZONE = "%[A-Za-z0-9._-]+";
  private static final int IPV4_BYTES = 4;
  private static final int IPV6_GROUPS = 8;

  /** Parses a name or an address. An IPv6 address may have brackets. */
  public Host {
    text = normal(text);
  }

  /** Whether a text is a name or an address. */
  public static boolean isValid(String text) {
    try {
      return !new Host(text).text().isEmpty();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** The text for URLs and actor addresses, with brackets around an IPv6 address. */
  public String inUrl() {
    return isIpv6() ? "[" + text + "]" : text;
  }

  /** Whether a node that listens here listens at all addresses of its machine. */
  public boolean isWildcard() {
    return text.equals("::") || text.matches("0+(\\.0+){0,3}");
  }

  /** Whether the address contains an interface and is therefore valid only on its own machine. */
  public boolean hasZone() {
    return text.indexOf('%') >= 0;
  }

  private boolean isIpv6() {
    return text.indexOf(':') >= 0;
  }

  private static String normal(String text) {
    boolean isBracketed = text.startsWith("[") && text.endsWith("]");
    String bare = isBracketed ? text.substring(1, text.length() - 1) : text;
    if (bare.indexOf(':') >= 0) return ipv6(bare);
    boolean isName = !isBracketed && bare.matches(NAME);
    if (!isName || bare.matches("[0-9.]+") && !isIpv4(bare)) throw refused(text);
    return bare;
  }

  /** Removes the interface first. The platform then parses the address without a lookup. */
  private static String ipv6(String text) {
    int percent = text.indexOf('%');
    String address = percent < 0 ? text : text.substring(0, percent);
    String zone = percent < 0 ? "" : text.substring(percent);
    if (!zone.isEmpty() && !zone.matches(ZONE)) throw refused(text);
    try {
      InetAddress read = InetAddress.getByName("[" + address + "]");
      String groups = read.getHostAddress();
      return read instanceof Inet6Address ? shortest(groups) + zone : groups;
    } catch (UnknownHostException e) {
      throw refused(text);
    }
  }

  /** Replaces the longest sequence of at least two zero groups. */
  private static String shortest(String groups) {
    String whole = ":" + groups + ":";
    for (int count = IPV6_GROUPS; count > 1; count--) {
      String zeros = ":" + "0:".repeat(count);
      int at = whole.indexOf(zeros);
      if (at < 0) continue;
      String before = whole.substring(0, at);
      String after = whole.substring(at + zeros.length());
      return before.replaceFirst("^:", "") + "::" + after.replaceFirst(":$", "");
    }
    return groups;
  }

  /**
   * Whether the text has one to four numbers. The last one fills the remaining bytes, as in 127.1.
   */
  private static boolean isIpv4(String text) {
    String[] numbers = text.split("\\.", -1);
    int rest = IPV4_BYTES + 1 - numbers.length;
    return rest > 0
        && Arrays.stream(numbers).allMatch(each -> each.matches("[0-9]{1,10}"))
        && Arrays.stream(numbers).limit(numbers.length - 1L).allMatch(each -> fits(each, 1))
        && fits(numbers[numbers.length - 1], rest);
  }

  private static boolean fits(String number, int bytes) {
    return Long.parseLong(number) < 1L << Byte.SIZE * bytes;
  }

  private static IllegalArgumentException refused(String text) {
    return new IllegalArgumentException(
        "'" + new Excerpt(text) + "' is not a host name or an IP address");
  }

  @Override
  public String toString() {
    return text;
  }
}
