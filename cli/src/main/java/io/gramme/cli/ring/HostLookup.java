package io.gramme.cli.ring;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

/** The result of the look-up of a host. */
enum HostLookup {
  FOUND,
  /** The name service has answered that the host has no address. */
  ABSENT,
  FAILED;

  /**
   * Java gives only the text of the C library: these are those of glibc, musl and macOS. Any other
   * text counts as a failure.
   */
  private static final Pattern NO_SUCH_NAME =
      Pattern.compile("not known|No address associated|does not resolve|no usable address");

  static HostLookup of(String host) {
    try {
      InetAddress.getByName(host);
      return FOUND;
    } catch (UnknownHostException e) {
      return after(e);
    }
  }

  static HostLookup after(UnknownHostException failure) {
    return NO_SUCH_NAME.matcher(String.valueOf(failure.getMessage())).find() ? ABSENT : FAILED;
  }
}
