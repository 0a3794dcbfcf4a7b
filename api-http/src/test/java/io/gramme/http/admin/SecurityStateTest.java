package io.gramme.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.documents.AccessCounts;
import io.gramme.documents.Documents;
import io.gramme.documents.NodeSelf;
import io.gramme.documents.TlsStatus;
import io.gramme.http.access.FixedAccess;
import io.gramme.http.admin.SecurityState.MemberState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SecurityStateTest {

  private static final MemberState ANN = member("ann", 0);

  private final FixedAccess access = new FixedAccess();

  private static MemberState member(String id, long refusals) {
    TlsStatus.Certificate certificate = new TlsStatus.Certificate("gramme:node:" + id, "");
    return new MemberState(
        id,
        true,
        true,
        Optional.of(
            new TlsStatus("accept", "0", certificate, 0, 0, Optional.empty(), Optional.empty())),
        new AccessCounts(Optional.of(refusals), Optional.empty(), Optional.empty()));
  }

  private SecurityState state(MemberState... members) {
    return new SecurityState(access.nodes(), access.catalog(), List.of(members));
  }

  @Test
  void requiresCertificatesOfAllMembersBeforeHttps() {
    assertThat(state(ANN).blockers(ClientLevel.REQUIRE)).isEmpty();
    assertThat(
            state(
                    ANN,
                    MemberState.of("bob", Documents.read(Documents.tree(Map.of()), NodeSelf.class)),
                    MemberState.unreachable("cat", false),
                    MemberState.unreachable("dan", true))
                .blockers(ClientLevel.REQUIRE))
        .containsExactly(
            "bob has no certificate", "cat is unreachable, and not known to have a certificate");
  }

  @Test
  void rejectsEnforceBeforeWatchAndAfterRefusedRequests() {
    access.levels(NodeLevel.ACCEPT, ClientLevel.ACCEPT, AccessLevel.OFF);
    List<String> reasons = state(ANN, member("bob", 3)).blockers(AccessLevel.ENFORCE, false);
    assertThat(reasons).hasSize(2);
    assertThat(reasons.get(0)).contains("secure access watch");
    assertThat(reasons.get(1)).contains("3 requests");
  }

  @Test
  void ignoresOnlyRefusedRequestsIfForced() {
    access.levels(NodeLevel.ACCEPT, ClientLevel.ACCEPT, AccessLevel.WATCH);
    assertThat(
            state(ANN, MemberState.unreachable("cat", false)).blockers(AccessLevel.ENFORCE, true))
        .hasSize(1);
    assertThat(state(member("ann", 3)).blockers(AccessLevel.ENFORCE, false)).hasSize(1);
    assertThat(state(member("ann", 3)).blockers(AccessLevel.ENFORCE, true)).isEmpty();
  }

  @Test
  void leadsBackInReverseOrder() {
    access.levels(NodeLevel.ACCEPT, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
    assertThat(state(ANN).blockers(ClientLevel.ACCEPT)).hasSize(1);
    assertThat(state(ANN).blockers(AccessLevel.OFF, false)).isEmpty();
    access.levels(NodeLevel.ACCEPT, ClientLevel.REQUIRE, AccessLevel.OFF);
    assertThat(state(ANN).blockers(ClientLevel.ACCEPT)).isEmpty();
  }
}
