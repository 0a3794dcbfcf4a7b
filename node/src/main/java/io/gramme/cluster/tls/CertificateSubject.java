package io.gramme.cluster.tls;

import io.gramme.cluster.access.User;
import io.gramme.core.model.Host;
import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;

/**
 * The node or user that a certificate identifies.
 *
 * @param kind node or user
 * @param name the id of the node, or the name of the user
 * @param hosts the names and addresses under which clients reach a node
 */
public record CertificateSubject(CertificateKind kind, String name, List<Host> hosts) {

  /** The holder of a ring key. No user can have this name. */
  public static final CertificateSubject OPERATOR =
      new CertificateSubject(CertificateKind.USER, User.OPERATOR.name(), List.of());

  /** The command line on the host of a node reaches it under these names. */
  static final List<String> LOCAL_HOSTS = List.of("localhost", "127.0.0.1", "::1");

  private static final String DNS_NAME =
      "(\\*\\.)?[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*";

  public CertificateSubject {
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
    if (!User.isName(name))
      throw new IllegalArgumentException(
          "a user has a name of 1 to 64 letters, digits, '-', '_' and '.', and not a reserved one"
              + " as any or operator, not "
              + name);
    return new CertificateSubject(CertificateKind.USER, name, List.of());
  }

  /** Whether a certificate can contain a host name or an IP address. */
  public static boolean canName(String text) {
    if (!Host.isValid(text)) return false;
    Host host = new Host(text);
    return !host.hasZone() && !host.isWildcard() && (isAddress(host) || text.matches(DNS_NAME));
  }

  private static Host host(String text) {
    Host host = new Host(text);
    if (!canName(text))
      throw new IllegalArgumentException(
          "--address is a host name of letters, digits, '-' and '.', or an IP address, not "
              + text);
    return host;
  }

  private static boolean isAddress(Host host) {
    return host.text().indexOf(':') >= 0 || host.text().matches("[0-9.]+");
  }

  GeneralNames alternativeNames() {
    List<GeneralName> names = new ArrayList<>();
    names.add(new GeneralName(GeneralName.uniformResourceIdentifier, kind.uri(name)));
    for (Host each : hosts)
      names.add(
          new GeneralName(
              isAddress(each) ? GeneralName.iPAddress : GeneralName.dNSName, each.text()));
    return new GeneralNames(names.toArray(GeneralName[]::new));
  }
}
