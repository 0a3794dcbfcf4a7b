package io.gramme.multijvm;

import static io.gramme.multijvm.IssuedCertificates.awaitUse;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.client.ClientSettings;
import io.gramme.client.Tls;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A ring gets certificates, and by itself requires them between its nodes. It replaces the CA and
 * all certificates, and becomes plain again. All this happens under load. In the long form, the
 * ring begins with the latest release.
 */
@Tag("security")
@Tag("long-form")
class SecurityTest {

  @RegisterExtension
  static final Jvms JVMS =
      Jvms.three("security", "gramme.ring.partitions = 16", Jvms.QUICK_REPAIR)
          .running(LongForm.IS_ON ? ReleasedVersion::classes : NodeClasses::ofThisBuild);

  private static final int SOME = 40;

  private final IssuedCertificates certificates =
      IssuedCertificates.create(Path.of("target", "nodes", "security-ca"));
  private final IssuedCertificates next =
      certificates.successor(Path.of("target", "nodes", "security-next"));

  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void losesNoRequestWhileProtectionChanges() {
    List<NodeProcess> nodes = JVMS.all();
    for (IssuedCertificates each : List.of(certificates, next)) each.issue("n1", "n2", "n3");
    try (Registers registers = Registers.begin("levels", nodes);
        ClientProgram plain = ClientProgram.begin("plain", nodes)) {
      for (NodeProcess node : nodes) restart(node, certificates.at(node.id()).toString());
      try (ClientProgram encrypted = ClientProgram.begin("encrypted", https())) {
        for (NodeProcess node : nodes) node.awaitRequiresTls();
        // By the steps of docs/operate/secure.md.
        certificates.trustAuthoritiesOf(next);
        awaitUse(nodes, () -> nodes.forEach(node -> certificates.copyAuthoritiesTo(node.id())));
        awaitUse(
            nodes,
            () -> nodes.forEach(node -> certificates.install(next.at(node.id()), node.id())));
        certificates.removeOldAuthority();
        awaitUse(nodes, () -> nodes.forEach(node -> certificates.copyAuthoritiesTo(node.id())));
        for (NodeProcess node : nodes) assertServesOverTls(node);
        encrypted.awaitMore(SOME);
        encrypted.closeAndCheck(nodes);
      }
      change("speak");
      change("accept");
      for (NodeProcess node : nodes) restart(node, "");
      registers.awaitMore(SOME);
      plain.awaitMore(SOME);
      plain.closeAndCheck(nodes);
      registers.closeAndCheck(JVMS);
    }
  }

  private static void restart(NodeProcess node, String certificate) {
    assertThat(node.stop()).as("exit code of %s", node).isZero();
    node.install(NodeClasses.ofThisBuild());
    node.configure("gramme.tls.dir = \"" + certificate + "\"");
    JVMS.startAll();
  }

  /** Changes the level as soon as no member prevents it. */
  private static void change(String level) {
    StoreClient operator = JVMS.node(1).client();
    Waiting.that("the level is " + level)
        .untilAsserted(() -> {
          NodeResponse response = operator.post("/admin/security", "{\"nodes\":\"" + level + "\"}");
          assertThat(response.status()).as("%s", response).isEqualTo(200);
        });
    for (NodeProcess node : JVMS.all())
      assertThat(node.tls("level")).as("%s", node).isEqualTo(level);
  }

  private ClientSettings https() {
    return ClientSettings.of(
            JVMS.all().stream()
                .map(node -> "https://" + node.client().address())
                .toArray(String[]::new))
        .with(Tls.trusting(certificates.authorities()));
  }

  /** Opens a connection that trusts only the current CA. */
  private void assertServesOverTls(NodeProcess node) {
    URI ping = URI.create("https://" + node.client().address() + "/ping");
    HttpClient client = HttpClient.newBuilder().sslContext(certificates.trusted()).build();
    assertThat(client.sendAsync(HttpRequest.newBuilder(ping).build(), BodyHandlers.ofString()))
        .succeedsWithin(30, TimeUnit.SECONDS)
        .satisfies(response -> assertThat(response.statusCode()).isEqualTo(200));
  }
}
