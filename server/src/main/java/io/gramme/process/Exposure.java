package io.gramme.process;

import io.gramme.config.NodeSettings;
import io.gramme.config.PbSettings;
import io.gramme.config.RedisSettings;
import io.gramme.core.model.Host;
import io.gramme.documents.overview.Installation;
import io.gramme.http.HttpSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The addresses at which other machines can reach a node.
 *
 * @param addresses host and port of each server that does not listen on the loopback interface only
 */
record Exposure(List<String> addresses) {

  Exposure {
    addresses = List.copyOf(addresses);
  }

  static Exposure of(NodeSettings node, HttpSettings http, PbSettings pb, RedisSettings redis) {
    List<String> addresses = new ArrayList<>();
    if (!isLoopback(http.host().text())) addresses.add(http.host().inUrl() + ":" + http.port());
    if (pb.isOpen() && !isLoopback(pb.host().text()))
      addresses.add(pb.host().inUrl() + ":" + pb.port());
    if (redis.isOpen() && !isLoopback(redis.host().text()))
      addresses.add(redis.host().inUrl() + ":" + redis.port());
    if (http.operators().isOpen() && !isLoopback(http.operators().host().text()))
      addresses.add(http.operators().host().inUrl() + ":" + http.operators().port());
    Host transport = node.transportHost();
    if (!isLoopback(transport.text()))
      addresses.add(transport.inUrl() + ":" + node.arteryBasePort());
    return new Exposure(addresses);
  }

  /** Other machines can also reach a host that is looked up later. */
  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }

  /** The warning for a node without a certificate; empty if no other machine reaches it. */
  Optional<String> warning() {
    if (addresses.isEmpty()) return Optional.empty();
    return Optional.of(
        "Other machines reach this node without protection at "
            + String.join(", ", addresses)
            + ". They can read and write all data and change the ring. To protect it, begin with: "
            + Installation.PROGRAM
            + " cert ca");
  }
}
