package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.access.NodeLevel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A new ring of nodes with certificates is closed to all others, and serves its clients. */
@Tag("security")
class ClosedRingTest {

  private static final IssuedCertificates CERTIFICATES = certificates();

  @RegisterExtension
  static final Jvms JVMS =
      Jvms.growing("closed", 5, "gramme.ring.partitions = 16", "pekko.log-dead-letters = on")
          .withCertificates(CERTIFICATES);

  private static final int SOME = 40;

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess joining = JVMS.node(4);
  private final NodeProcess other = JVMS.node(5);

  private static IssuedCertificates certificates() {
    IssuedCertificates issued =
        IssuedCertificates.create(Path.of("target", "nodes", "closed-ca").toAbsolutePath());
    issued.issue("n1", "n2", "n3", "n4", "n6");
    return issued;
  }

  @Test
  @Timeout(value = 5, unit = TimeUnit.MINUTES)
  void deliversMessagesOfMembersOnly() {
    Path stolen = CERTIFICATES.copyOf("n3", "stolen");
    Path expired = CERTIFICATES.copyOf("n3", "expired");
    CERTIFICATES.expire("n3", expired);
    IssuedCertificates others = IssuedCertificates.create(CERTIFICATES.folder().resolve("others"));
    Path foreign = others.of("n2");
    IssuedCertificates.trustToo(foreign, CERTIFICATES);
    AcknowledgedWrites history;
    try (Writer writer = Writer.begin("closed", 2, JVMS.clients())) {
      for (NodeProcess node : JVMS.all())
        assertThat(node.tls("level")).as("%s", node).isEqualTo("require");
      NodeProcess third = JVMS.node(3);
      IssuedCertificates.awaitUse(List.of(third), () -> CERTIFICATES.of("n3", "--replace"));
      IssuedCertificates.awaitUse(
          JVMS.all(), () -> JVMS.all().forEach(node -> CERTIFICATES.revokeAt(node.id(), stolen)));

      try (Stranger thief = new Stranger("thief", stolen, NodeLevel.REQUIRE);
          Stranger late = new Stranger("late", expired, NodeLevel.REQUIRE);
          Stranger foreigner = new Stranger("foreigner", foreign, NodeLevel.REQUIRE);
          Stranger outsider = new Stranger("outsider", CERTIFICATES.at("n6"), NodeLevel.REQUIRE);
          Stranger plain = new Stranger("plain", CERTIFICATES.at("n2"), NodeLevel.ACCEPT);
          Stranger member = new Stranger("member", CERTIFICATES.at("n2"), NodeLevel.REQUIRE)) {
        List<Stranger> refused = List.of(late, foreigner, outsider, plain);
        awaitLogged(refused, "gramme:node:n3 expired at ");
        awaitLogged(
            refused,
            "certificate chain; nodes need a certificate of a CA in " + file("n1", "ca.pem"));
        awaitLogged(refused, "gramme:node:n6 is not a member of this ring");
        awaitLogged(refused, "only TLS from other nodes");
        awaitLogged(List.of(thief), "gramme:node:n3 is revoked in " + file("n1", "revoked"));
        // The last message proves that the others would have arrived.
        Waiting.that("a message with the certificate of a member arrives")
            .until(() -> {
              member.greet(first);
              return member.hasReached(first);
            });
        for (Stranger each : List.of(thief, late, foreigner, outsider, plain))
          assertThat(each.hasReached(first)).as("a message of %s arrives", each).isFalse();
      }
      writer.awaitMore(SOME);
      history = writer.history();
    }
    for (NodeProcess node : JVMS.all())
      assertThat(history.missingFor(node.client(), 2)).as("missing at %s", node).isEmpty();
  }

  /** Sends messages until the first node has logged a text. */
  private void awaitLogged(List<Stranger> strangers, String text) {
    Waiting.that(first + " logs: " + text)
        .until(() -> {
          strangers.forEach(each -> each.greet(first));
          return first.jvm().output().contains(text);
        });
  }

  private static Path file(String node, String name) {
    return CERTIFICATES.at(node).resolve(name);
  }

  @Test
  @Timeout(value = 5, unit = TimeUnit.MINUTES)
  void explainsRefusalUntilNewNodeHasValidCertificate() {
    other.configure("gramme.tls.dir = \"" + CERTIFICATES.at("n4") + "\"");
    other.start();
    assertThat(other.jvm().exitCode()).isEqualTo(1);
    assertThat(other.jvm().output()).contains("belongs to gramme:node:n4, and this node is n5");

    other.configure("gramme.tls.dir = \"\"");
    other.start();
    Path valid = CERTIFICATES.copyOf("n4", "valid");
    CERTIFICATES.expire("n4", CERTIFICATES.at("n4"));
    joining.start();
    String reason = file("n4", "node.pem") + " expired at ";
    Waiting.that(joining + " logs: " + reason).until(() -> joining.jvm().output().contains(reason));
    Operator operator = new Operator(first);
    // The member can see the reason, or only that the handshake ends.
    operator.assertJoinRefused(joining, "TLS with it fails");
    operator.assertJoinRefused(other, "have certificates of the same CA, or none has one");
    new Operator(other).assertJoinOfSeedRefused(first, "accepts only nodes with a certificate");
    other.kill();

    CERTIFICATES.install(valid, "n4");
    operator.stageJoin(joining);
    operator.commit();
    JVMS.addMember(joining);
    JVMS.awaitSettled();
    Waiting.that("operators see the certificate of the new member")
        .until(
            () -> first.client().object("/admin/security").toString().contains("gramme:node:n4"));
  }
}
