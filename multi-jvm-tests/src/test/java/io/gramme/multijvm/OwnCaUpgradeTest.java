package io.gramme.multijvm;

import static io.gramme.multijvm.RollingUpgrade.install;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A ring of the latest release on a network has its own CA, and enforces grants. It is upgraded
 * under load without any new setting, and serves only its users all the time.
 */
@Tag("root")
@Tag("upgrade")
class OwnCaUpgradeTest {

  private static final IssuedCertificates CERTIFICATES =
      IssuedCertificates.create(Path.of("target", "nodes", "own-ca-upgrade-ca"));

  @RegisterExtension
  static final NamespaceCluster HOSTS =
      NamespaceCluster.three(
          "own-ca-upgrade",
          "gramme.ring.partitions = 16",
          Jvms.QUICK_REPAIR,
          CERTIFICATES.setting());

  private static final int SOME = 20;

  /** The ring needs no replica, so a node that is not ready could serve it. */
  private static final List<String> PATHS = List.of("/admin/ring", "/buckets/shop/keys/key-0");

  /** The response to a client without credentials. */
  private record Attempt(String node, String scheme, int status) {}

  private final List<NodeProcess> nodes = HOSTS.all();
  private final NodeProcess first = HOSTS.node(1);
  private final Set<Attempt> attempts = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService stranger = Executors.newSingleThreadScheduledExecutor();

  @BeforeAll
  static void installRelease() {
    NodeClasses released = ReleasedVersion.classes();
    for (int number = 1; number <= HOSTS.all().size(); number++) {
      NodeProcess node = HOSTS.node(number);
      String forPeers = HOSTS.network().peersAddress(number);
      CERTIFICATES.of(node.id(), "--address", forPeers, node.client().host());
      node.install(released);
    }
  }

  @AfterEach
  void endStranger() {
    stranger.shutdownNow();
  }

  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void staysClosedWhileNodesAreUpgraded() {
    RingUser shop = enforceWithPlainPeers();
    stranger.scheduleWithFixedDelay(this::tryAllNodes, 0, 200, TimeUnit.MILLISECONDS);
    try (ClientProgram program =
        ClientProgram.begin("shop", HOSTS.https(shop, CERTIFICATES.authorities()), nodes)) {
      for (NodeProcess node : nodes) {
        HOSTS.hostOf(node).repeat("upgrade-check");
        install(node, NodeClasses.ofThisBuild());
        node.start();
        HOSTS.awaitSettled();
        program.awaitMore(SOME);
      }
      nodes.forEach(NodeProcess::awaitRequiresTls);
      program.awaitMore(SOME);
      program.closeAndCheck(nodes);
    }
    assertThat(attempts).extracting(Attempt::status).isSubsetOf(401, 426, 503);
    attempts.clear();
    for (NodeProcess node : nodes) {
      var refusals =
          List.of(new Attempt(node.id(), "https", 401), new Attempt(node.id(), "http", 426));
      Waiting.that(node + " still refuses the stranger")
          .until(() -> attempts.containsAll(refusals));
      node.assertReadsAllMessages();
    }
  }

  /**
   * Leaves the level {@code nodes} at {@code accept}, as in a ring that has received certificates
   * later. Returns a user, as whom the test continues.
   */
  private RingUser enforceWithPlainPeers() {
    RingUser operator =
        RingUser.unknown(CERTIFICATES.trusted()).add(first, "ops", RingUser.OPERATOR);
    RingUser shop = operator.add(first, "shop", "\"get\",\"put\",\"observe\"");
    nodes.forEach(node -> node.logIn(shop));
    operator.change(first, "{\"nodes\":\"speak\"}");
    operator.change(first, "{\"nodes\":\"accept\"}");
    operator.change(first, "{\"clients\":\"require\"}");
    operator.change(first, "{\"access\":\"watch\"}");
    operator.change(first, "{\"access\":\"enforce\",\"force\":true}");
    assertThat(nodes).extracting(node -> node.tls("level")).containsOnly("accept");
    return shop;
  }

  private void tryAllNodes() {
    for (NodeProcess node : nodes)
      for (String scheme : List.of("http", "https"))
        for (String path : PATHS) tryOnce(node, scheme, path);
  }

  private void tryOnce(NodeProcess node, String scheme, String path) {
    // Only the requests that the client itself begins have its user.
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(scheme + "://" + node.client().address() + path));
    try {
      attempts.add(new Attempt(node.id(), scheme, node.client().send(request).status()));
    } catch (UncheckedIOException e) {
      // The node is down, and serves nobody.
    }
  }
}
