package io.gramme.drill;

import io.gramme.cli.session.LocalNode;
import io.gramme.cluster.tls.CertificatePaths;
import io.gramme.process.RestartingNode;
import io.gramme.process.WholeNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A place for one node: a folder and ports.
 *
 * @param backups the folder that all hosts share
 */
record Host(String name, Path folder, Path backups, Ports ports) {

  /** The HTTP port of a host, and the first port of its actors. */
  record Ports(int http, int artery) {

    static List<Ports> reserve(int hosts) {
      int http = WholeNode.freePort();
      return IntStream.range(0, hosts)
          .mapToObj(host -> new Ports(http + host, WholeNode.freePort()))
          .toList();
    }
  }

  /** Seconds stand for the minutes after which a ring reaps, expires and compares. */
  private static final String SETTINGS =
      """
      gramme {
        open = false
        ring.partitions = 8, pb.port = 0, dev.faults = on, http.shutdown-timeout = 200ms
        tombstones { grace = 3s, reap-delay = 300ms, scan-every = 500ms }
        expiry { scan-every = 500ms, margin = 100ms }
        anti-entropy.every = 5s, hints.scan-every = 500ms
        transfers { concurrent-limit = 8, fence-delay = 200ms, backoff = 200ms }
        bootstrap { probe-every = 250ms, majority-timeout = 2s }
        admission.min-slices-per-second = 500
        storage { cache-bytes = 8 MiB, write-buffer-bytes = 8 MiB }
      }
      pekko.cluster {
        gossip-interval = 500ms, leader-actions-interval = 150ms
        failure-detector { heartbeat-interval = 500ms, acceptable-heartbeat-pause = 3s }
      }
      """;

  String address() {
    return "127.0.0.1:" + ports.http();
  }

  Path data() {
    return folder.resolve("data");
  }

  CertificatePaths certificates() {
    return CertificatePaths.in(data().resolve("access/tls"));
  }

  /** What the command line of this host reads from the run directory. */
  LocalNode localNode() {
    return new LocalNode(address(), Optional.of(certificates()), Optional.of(data()));
  }

  RestartingNode start(String id, List<Host> seeds, Optional<Path> keyFile) {
    String addresses =
        seeds.stream().map(seed -> '"' + seed.address() + '"').collect(Collectors.joining(","));
    return new RestartingNode(
        SETTINGS
            + """
            gramme { node.id = %s, data-dir = "%s", backup.dir = "%s", seeds = [%s] }
            gramme { http.port = %d, artery.base-port = %d, tls.ring-key-file = "%s" }
            """
                .formatted(
                    id,
                    data(),
                    backups,
                    addresses,
                    ports.http(),
                    ports.artery(),
                    keyFile.map(Path::toString).orElse("")));
  }
}
