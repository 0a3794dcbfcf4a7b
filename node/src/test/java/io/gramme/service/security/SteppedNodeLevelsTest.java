package io.gramme.service.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.ringstate.MemberSupport;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.cluster.ringstate.Nodes;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.cluster.tls.Certificates;
import io.gramme.cluster.tls.NodeTls;
import io.gramme.cluster.tls.RingLevel;
import io.gramme.cluster.tls.TestAuthority;
import io.gramme.cluster.tls.TlsReport;
import io.gramme.config.Configuration;
import io.gramme.config.Exposure;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.documents.Documents;
import io.gramme.documents.NodeSelf;
import io.gramme.service.AdminResult;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ann changes the level of a ring with bob. */
class SteppedNodeLevelsTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final RingLevel ACCEPT = new RingLevel(NodeLevel.ACCEPT, 5);
  private static final RingLevel SPEAK = new RingLevel(NodeLevel.SPEAK, 6);

  @TempDir private static Path issued;
  private static Certificates ann;
  private static Certificates bob;

  @TempDir private Path data;
  private final NodeView view = TestViews.create();
  @AutoClose private NodeTls tls;
  private NodeLevels levels;

  @BeforeAll
  static void issue() {
    TestAuthority authority = TestAuthority.create(issued);
    ann = certificates(authority.issue(issued.resolve("ann"), "gramme:node:ann"));
    bob = certificates(authority.issue(issued.resolve("bob"), "gramme:node:bob"));
  }

  private static Certificates certificates(Path folder) {
    return Certificates.open(
            ConfigFactory.parseMap(Map.of("gramme.tls.dir", folder.toString()))
                .withFallback(Configuration.load()))
        .orElseThrow();
  }

  @BeforeEach
  void begin() {
    tls = new NodeTls(ann, data, false);
    tls.begin(
        ANN,
        new NodeTls.Membership() {
          @Override
          public boolean isAccepted(NodeId node) {
            return true;
          }

          @Override
          public Peers members() {
            return view.peers();
          }
        });
    tls.adopt(ACCEPT);
    levels = new SteppedNodeLevels(ANN, view, tls, Runnable::run);
    view.publishRing(Ring.of(RingVersion.first(List.of(Member.of(ANN), Member.of(BOB)), 16, 2)));
    publishBob(true);
  }

  private void publishBob(boolean isReachable) {
    view.publishPeers(
        new Peers(Map.of(BOB, new Peers.Peer(BOB, "pekko://gramme@bob:1", isReachable))));
  }

  private void loseBobWithCertificate() {
    RingState state = Nodes.founded(ANN, BOB);
    MemberSupport support =
        new MemberSupport(new TreeMap<>(Map.of(BOB, new MemberSupport.Entry(1, Set.of("tls")))));
    view.publishState(state.merge(RingDelta.about(state.root()).with(support)));
    publishBob(false);
  }

  private void report(RingLevel level, int encryptedPeers) {
    TlsReport report =
        new TlsReport(
            level,
            "gramme:node:bob",
            Instant.now().plusSeconds(9),
            encryptedPeers,
            1,
            Optional.empty(),
            false);
    tls.receive(
        TestAuthority.session(ann, bob),
        Documents.read(
            Documents.tree(Map.of("id", "bob", "tls", report.document())), NodeSelf.class));
  }

  private List<String> blockers(NodeLevel next) {
    return levels.blockers(next).toCompletableFuture().join();
  }

  @Test
  void namesMemberThatPreventsHigherLevel() {
    assertThat(blockers(NodeLevel.SPEAK)).singleElement().asString().startsWith("bob has no cert");
    publishBob(false);
    assertThat(blockers(NodeLevel.SPEAK))
        .containsExactly("bob is unreachable, and not known to have a certificate");
    publishBob(true);
    report(new RingLevel(NodeLevel.SPEAK, 4), 0);
    assertThat(blockers(NodeLevel.SPEAK)).containsExactly("bob still has level speak");
    report(ACCEPT, 0);
    assertThat(blockers(NodeLevel.SPEAK)).isEmpty();
  }

  @Test
  void requiresEncryptedConnectionsOfAllMembersBeforeRequire() {
    tls.adopt(SPEAK);
    report(SPEAK, 0);
    assertThat(blockers(NodeLevel.REQUIRE))
        .containsExactly(
            "ann has not encrypted its connections to 1 of 1 peers",
            "bob has not encrypted its connections to 1 of 1 peers");
  }

  @Test
  void risesWhileMemberWithCertificateIsUnreachable() {
    loseBobWithCertificate();
    for (NodeLevel next : List.of(NodeLevel.SPEAK, NodeLevel.REQUIRE))
      assertThat(levels.change(next).toCompletableFuture().join())
          .isInstanceOf(AdminResult.Done.class);
  }

  @Test
  void risesByItselfWhenAllMembersHaveCertificates() {
    view.publishMembershipStatus(new MembershipStatus(MembershipStatus.Kind.MEMBER, ""));
    levels.raise();
    assertThat(tls.level()).isEqualTo(ACCEPT);

    report(ACCEPT, 0);
    levels.raise();
    assertThat(tls.level()).isEqualTo(SPEAK);
  }

  @Test
  void doesNotRequireTlsByItselfWhileAnyConnectionIsPlain() {
    loseBobWithCertificate();
    view.publishMembershipStatus(new MembershipStatus(MembershipStatus.Kind.MEMBER, ""));
    tls.adopt(SPEAK);

    levels.raise();

    assertThat(tls.level()).isEqualTo(SPEAK);
  }

  @Test
  void keepsLevelThatOperatorOfOpenRingHasChosen() {
    view.publishMembershipStatus(new MembershipStatus(MembershipStatus.Kind.MEMBER, ""));
    RingLevel chosen = SPEAK.chosen(NodeLevel.ACCEPT);
    report(chosen, 0);

    levels.raise();

    assertThat(tls.level()).isEqualTo(chosen);
  }

  @Test
  void closedNodeLowersNoLevel() {
    view.publishExposure(new Exposure(List.of(), true, true));
    report(SPEAK, 1);

    assertThat(blockers(NodeLevel.ACCEPT))
        .containsExactly("ann lacks gramme.open = true, which lower levels need");
  }

  @Test
  void changesByOneStep() {
    report(ACCEPT, 0);
    assertThat(levels.change(NodeLevel.REQUIRE).toCompletableFuture().join())
        .isInstanceOf(AdminResult.Refused.class);
    assertThat(tls.level()).isEqualTo(ACCEPT);
  }

  /** Otherwise the next command would be rejected. */
  @Test
  void changeCompletesWhenMemberHasAdoptedIt() {
    report(ACCEPT, 0);
    CompletableFuture<AdminResult> change = levels.change(NodeLevel.SPEAK).toCompletableFuture();
    assertThat(tls.level().level()).isEqualTo(NodeLevel.SPEAK);
    assertThat(change).isNotDone();
    report(tls.level(), 0);
    assertThat(change.join()).isInstanceOf(AdminResult.Done.class);
  }
}
