package io.gramme.cluster.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.Peers.Peer;
import io.gramme.core.model.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SuspicionsTest {

  private static final NodeId BOB = new NodeId("bob");
  private static final long TIMEOUT = Suspicions.TIMEOUT.toMillis();

  private final Suspicions suspicions = new Suspicions();

  @Test
  void suspectsUnreachablePeerUntilTimeout() {
    assertThat(isSuspected(true, 0)).isFalse();
    assertThat(isSuspected(false, 10)).isTrue();
    assertThat(isSuspected(false, 9 + TIMEOUT)).isTrue();
    assertThat(isSuspected(false, 10 + TIMEOUT)).isFalse();
  }

  @Test
  void suspectsPeerAgainAfterItWasReachable() {
    assertThat(isSuspected(false, 0)).isTrue();
    assertThat(isSuspected(true, TIMEOUT)).isFalse();
    assertThat(isSuspected(false, 2 * TIMEOUT)).isTrue();
  }

  @Test
  void suspectsNoPeerThatRefusesConnections() {
    suspicions.onRefused(BOB);
    assertThat(isSuspected(false, 0)).isTrue();
    suspicions.onRefused(BOB);
    assertThat(isSuspected(false, 1)).isFalse();
    assertThat(isSuspected(true, 2)).isFalse();
    assertThat(isSuspected(false, 3)).isTrue();
  }

  /** A bound socket that does not listen refuses connections, as the port of an ended process. */
  @Test
  void distinguishesEndedFromSilentProcess() throws IOException {
    InetAddress here = InetAddress.getByName("127.0.0.1");
    try (ServerSocket silent = new ServerSocket(0, 1, here);
        Socket ended = new Socket()) {
      ended.bind(new InetSocketAddress(here, 0));
      assertThat(PortCheck.isRefused("127.0.0.1:" + silent.getLocalPort())).isFalse();
      assertThat(PortCheck.isRefused("127.0.0.1:" + ended.getLocalPort())).isTrue();
    }
  }

  private boolean isSuspected(boolean isReachable, long nowMillis) {
    Peers peers = new Peers(Map.of(BOB, new Peer(BOB, "pekko://gramme@bob:1", isReachable)));
    Peers marked = suspicions.mark(peers, nowMillis);
    assertThat(marked.isReachable(BOB)).isEqualTo(isReachable);
    return marked.isSuspected(BOB);
  }
}
