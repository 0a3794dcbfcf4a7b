package io.gramme.cluster.tls;

import io.gramme.config.ConfigReader;
import io.gramme.config.Exposure;
import io.gramme.config.NodeSettings;
import io.gramme.core.model.Host;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The names and addresses under which clients reach a node that signs its own certificate.
 *
 * @param configured those in the settings
 * @param listensEverywhere whether the present addresses of the machine count too
 */
public record CertificateNames(List<String> configured, boolean listensEverywhere)
    implements Supplier<List<String>> {

  /** A host of containers has an address for each, and a handshake has a limited size. */
  private static final int MAX_ADDRESSES = 100;

  public static CertificateNames from(ConfigReader gramme, Exposure exposure) {
    List<String> names = new ArrayList<>(gramme.texts("http.names"));
    names.add(NodeSettings.from(gramme.config()).member().advertisedHost().text());
    names.add(gramme.text("launcher.host-name"));
    exposure.hosts().forEach(host -> names.add(host.text()));
    return new CertificateNames(names, exposure.hosts().stream().anyMatch(Host::isWildcard));
  }

  @Override
  public List<String> get() {
    return Stream.concat(configured.stream(), listensEverywhere ? ofMachine() : Stream.empty())
        .filter(CertificateSubject::canName)
        .toList();
  }

  private static Stream<String> ofMachine() {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .filter(address -> !address.isLinkLocalAddress())
          .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
          .sorted()
          .limit(MAX_ADDRESSES);
    } catch (SocketException e) {
      // The next check tries again.
      return Stream.empty();
    }
  }
}
