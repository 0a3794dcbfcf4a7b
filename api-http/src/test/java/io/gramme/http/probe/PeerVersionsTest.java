package io.gramme.http.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Host;
import io.gramme.core.model.NodeId;
import io.gramme.documents.AccessCounts;
import io.gramme.documents.Documents;
import io.gramme.documents.NodeSelf;
import io.gramme.http.OperatorPort;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PeerVersionsTest {

  private static final NodeId BOB = new NodeId("bob");
  private static final NodeSelf OLDER =
      Documents.read(Documents.tree(Map.of("id", "bob")), NodeSelf.class);
  private static final NodeSelf TODAY = OLDER.with(0, AccessCounts.NONE);

  @Test
  void reportsOlderPeerUntilItIsUpgraded() {
    PeerVersions versions = new PeerVersions(new OperatorPort(new Host("127.0.0.1"), 8198));
    versions.check(BOB, TODAY);
    assertThat(versions.older()).isEmpty();
    versions.check(BOB, OLDER);
    assertThat(versions.older()).containsExactly(BOB);
    versions.check(BOB, TODAY);
    assertThat(versions.older()).isEmpty();
  }

  @Test
  void acceptsOlderPeersWithoutAnOperatorPort() {
    PeerVersions versions = new PeerVersions(new OperatorPort(new Host("127.0.0.1"), 0));
    versions.check(BOB, OLDER);
    assertThat(versions.older()).isEmpty();
  }
}
