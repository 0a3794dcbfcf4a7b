package io.gramme.cli.security;

import io.gramme.cluster.access.User;
import io.gramme.cluster.tls.CertificateKind;
import io.gramme.core.model.Host;
import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The node or user that a certificate identifies.
 *
 * @param kind node or user
 * @param name the id of the node, or the name of the user
 * @param hosts the names and addresses under which clients reach a node
 */
public record CertificateSubject(CertificateKind kind, String name, List<Host> hosts) {

  /** The command line on the host of a node reaches it under these names. */
  private static final List<String> LOCAL_HOSTS = List.of("localhost", "127.0.0.1", "::1");

  private static final String DNS_NAME =
      "(\\*\\.)?[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*";

  public CertificateSubject {
    if (kind == CertificateKind.USER && !User.isName(name))
      throw new IllegalArgumentException(
          "a user has a name of 1 to 64 letters, digits, '-', '_' and '.', and not a reserved one"
              + " as any or operator, not "
              + name);
    hosts = List.copyOf(hosts);
  }

  /**
   * Creates the subject for a node.
   *
   * @param addresses host names and IP addresses besides those of the loopback interface
   */
  public static CertificateSubject node(String id, List<String> addresses) {
    Set<Host> hosts = new LinkedHashSet<>();
    LOCAL_HOSTS.forEach(each -> hosts.add(new Host(each)));
    addresses.forEach(each -> hosts.add(host(each)));
    return new CertificateSubject(CertificateKind.NODE, new NodeId(id).value(), List.copyOf(hosts));
  }

  public static CertificateSubject user(String name) {
    return new CertificateSubject(CertificateKind.USER, name, List.of());
  }

  private static Host host(String text) {
    Host host = new Host(text);
    if (host.hasZone() || host.isWildcard() || !isAddress(host) && !text.matches(DNS_NAME))
      throw new IllegalArgumentException(
          "--address is a host name of letters, digits, '-' and '.', or an IP address, not "
              + text);
    return host;
  }

  private static boolean isAddress(Host host) {
    return host.text().indexOf(':') >= 0 || host.text().matches("[0-9.]+");
  }

  /** Returns the X.509 extensions, as {@code keytool} writes them. */
  List<String> extensions() {
    List<String> names = new ArrayList<>(List.of("uri:" + kind.uri(name)));
    hosts.forEach(each -> names.add((isAddress(each) ? "ip:" : "dns:") + each));
    return List.of(
        "ku:c=digitalSignature",
        "eku=" + String.join(",", kind.usages()),
        "san=" + String.join(",", names));
  }
}
