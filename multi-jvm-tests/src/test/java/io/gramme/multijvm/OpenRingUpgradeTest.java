package io.gramme.multijvm;

import static io.gramme.multijvm.RollingUpgrade.install;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.client.Tls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * An open ring of the latest release on a network is upgraded by docs/operate/upgrade.md, and then
 * closed by docs/operate/secure.md. No request of its clients fails.
 */
@Tag("root")
@Tag("upgrade")
class OpenRingUpgradeTest {

  @RegisterExtension
  static final NamespaceCluster HOSTS =
      NamespaceCluster.three("open-upgrade", "gramme.ring.partitions = 16", Jvms.QUICK_REPAIR);

  private static final int SOME = 20;
  private static final String VARIABLE = "GRAMME_OPEN=true";
  private static final String OPEN = "The ring is open";
  private static final String RING = "/admin/ring";

  private final List<NodeProcess> nodes = HOSTS.all();
  private final NodeProcess first = HOSTS.node(1);
  private final MemberHost host = HOSTS.hostOf(first);

  @TempDir private Path folder;

  @BeforeAll
  static void installRelease() {
    NodeClasses released = ReleasedVersion.classes();
    HOSTS.all().forEach(node -> node.install(released));
  }

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void failsNoRequestWhileRingIsUpgradedAndClosed() throws IOException {
    String strangersSecret = addUserOfStranger();
    try (ClientProgram plain = ClientProgram.begin("plain", nodes)) {
      upgradeWithoutSetting(plain);
      for (NodeProcess node : nodes) {
        HOSTS.hostOf(node).repeat("upgrade-check", "--open");
        restartOpen(node, plain);
      }
      assertThat(host.done("status", "--cluster")).contains(OPEN + ", by gramme.open at n1, n2");
      assertOpenMetric(1);

      giveRingKey(plain);
      RingUser shop = addShop();
      try (ClientProgram moved =
          ClientProgram.begin("moved", HOSTS.https(shop, folder.resolve("shop/ca.pem")), nodes)) {
        plain.closeAndCheck(nodes);
        List<StoreClient> anonymous = nodes.stream().map(NodeProcess::client).toList();
        nodes.forEach(node -> node.logIn(shop));
        enforce(moved);
        removeSetting(moved);
        assertClosed(anonymous, new RingUser("stranger", strangersSecret, shop.trusted()));
        moved.closeAndCheck(nodes);
      }
    }
    nodes.forEach(NodeProcess::assertReadsAllMessages);
  }

  /** Returns its secret. */
  private String addUserOfStranger() {
    NodeResponse added = first.client().post("/admin/users", "{\"name\":\"stranger\"}");
    String grant = "{\"user\":\"stranger\",\"permissions\":[\"delete\"],\"on\":\"any\"}";
    assertThat(first.client().post("/admin/grants", grant).status()).isEqualTo(200);
    return RingUser.secretIn(added);
  }

  /** The operator ignores the check, and returns to the release, which ignores the variable. */
  private void upgradeWithoutSetting(ClientProgram program) throws IOException {
    host.repeat("upgrade-check", "--open");
    assertThat(host.refused("upgrade-check")).contains("Do not stop n1", VARIABLE, "--open");

    install(first, NodeClasses.ofThisBuild());
    Map<Path, String> before = first.disk().content();
    first.start();
    assertThat(first.jvm().exitCode()).isEqualTo(1);
    assertThat(first.jvm().lastLines()).contains(VARIABLE, "Close an open ring");
    assertThat(first.disk().content()).isEqualTo(before);

    // The scripts delete the report of a failed start before the next one.
    Files.delete(host.run().resolve("error"));
    first.install(ReleasedVersion.classes());
    startOpen(first, program);
  }

  private void restartOpen(NodeProcess node, ClientProgram program) {
    install(node, NodeClasses.ofThisBuild());
    startOpen(node, program);
  }

  private void startOpen(NodeProcess node, ClientProgram program) {
    node.startBy(HOSTS.hostOf(node).with(VARIABLE));
    HOSTS.awaitSettled();
    node.awaitVerified();
    program.awaitMore(SOME);
  }

  private void giveRingKey(ClientProgram program) throws IOException {
    byte[] random = new byte[32];
    new SecureRandom().nextBytes(random);
    Path key = folder.resolve("ring-key");
    Files.writeString(key, Base64.getUrlEncoder().withoutPadding().encodeToString(random) + "\n");
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
    for (NodeProcess node : nodes) {
      node.configure("gramme.tls.ring-key-file = \"" + key + "\"");
      restartOpen(node, program);
    }
    nodes.forEach(NodeProcess::awaitRequiresTls);
  }

  /** Its permission {@code observe} is for this test. */
  private RingUser addShop() throws IOException {
    Path files = folder.resolve("shop");
    host.done("user", "add", "shop", "--out", files.toString());
    host.done("grant", "shop", "get,put,observe", "on", "any");
    return new RingUser(
        "shop",
        Files.readString(files.resolve("secret")).strip(),
        Tls.trusting(files.resolve("ca.pem")).context());
  }

  /** Without {@code --force}, so no request of a node or a command may count as rejected. */
  private void enforce(ClientProgram program) {
    host.done("secure", "access", "watch");
    program.awaitMore(SOME);
    String withStranger = host.refused("secure", "access", "enforce");
    assertThat(withStranger).contains("stranger (secrets: 1): delete on any", "shop (secrets: 1)");

    host.done("user", "remove", "stranger");
    String without = host.refused("secure", "access", "enforce", "--confirm", codeIn(withStranger));
    assertThat(without).contains("shop (secrets: 1)").doesNotContain("stranger");
    host.done("secure", "access", "enforce", "--confirm", codeIn(without));
    program.awaitMore(SOME);
  }

  private static String codeIn(String review) {
    return review.replaceFirst("(?s).*--confirm (\\w+).*", "$1");
  }

  /** The other nodes keep the variable, which must not open the ring. */
  private void removeSetting(ClientProgram program) {
    assertThat(first.stop()).isZero();
    first.start();
    HOSTS.awaitSettled();
    program.awaitMore(SOME);
  }

  private void assertClosed(List<StoreClient> anonymous, RingUser stranger) {
    for (StoreClient client : anonymous)
      assertThat(client.send(client.request(RING)).status()).as(client.address()).isEqualTo(426);
    for (NodeProcess node : nodes)
      assertThat(stranger.get(node, RING).status()).as("%s", node).isEqualTo(401);
    assertThat(host.done("status", "--cluster")).doesNotContain(OPEN);
    assertOpenMetric(0);
  }

  private void assertOpenMetric(double value) {
    for (NodeProcess node : nodes)
      assertThat(Metrics.of(node.client()).samples().get("gramme_open"))
          .as("%s", node)
          .isEqualTo(value);
  }
}
