package io.gramme.core.model;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/**
 * A range of IP addresses with a common prefix (CIDR, RFC 4632).
 *
 * @param prefix the bytes of the first address of the range
 * @param bits the length of the prefix
 */
public record Network(Blob prefix, int bits) {

  /** Clears the bits after the prefix. */
  public Network {
    int all = prefix.size() * Byte.SIZE;
    if (prefix.size() == 0 || bits < 0 || bits > all)
      throw new IllegalArgumentException("a prefix of " + bits + " bits of " + all);
    byte[] first = prefix.bytes().clone();
    for (int bit = bits; bit < all; bit++)
      first[bit / Byte.SIZE] &= (byte) ~(0x80 >> bit % Byte.SIZE);
    prefix = Blob.wrap(first);
  }

  /** Whether one of the networks contains an address. */
  public static boolean anyContains(List<Network> networks, InetAddress address) {
    return networks.stream().anyMatch(network -> network.contains(address));
  }

  /** Parses {@code 10.1.0.0/16}, {@code fd00::/8} or one address; empty for any other text. */
  public static Optional<Network> parse(String text) {
    int slash = text.indexOf('/');
    String address = slash < 0 ? text : text.substring(0, slash);
    String bits = slash < 0 ? "" : text.substring(slash + 1);
    if (!address.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9A-Fa-f.]*:[0-9A-Fa-f:.]*")
        || slash >= 0 && !bits.matches("[0-9]{1,3}")) return Optional.empty();
    try {
      byte[] bytes = InetAddress.getByName(address).getAddress();
      int length = slash < 0 ? bytes.length * Byte.SIZE : Integer.parseInt(bits);
      return length > bytes.length * Byte.SIZE
          ? Optional.empty()
          : Optional.of(new Network(Blob.wrap(bytes), length));
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  /** Whether the range contains an address. */
  public boolean contains(InetAddress address) {
    byte[] bytes = address.getAddress();
    return bytes.length == prefix.size() && new Network(Blob.wrap(bytes), bits).equals(this);
  }

  @Override
  public String toString() {
    try {
      return new Host(InetAddress.getByAddress(prefix.bytes()).getHostAddress()) + "/" + bits;
    } catch (UnknownHostException e) {
      throw new IllegalStateException("a network of " + prefix.size() + " bytes", e);
    }
  }
}
