package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.http.RawConnection;
import io.gramme.http.RawResponse;
import io.gramme.pb.PbConnection;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node tells the tools that stop it, and the clients that use it while it leaves. */
@Tag("ports")
class StopAndLeaveTest {

  private static final String MAY_STOP = "/health/may-stop";
  private static final String SETTLED = "/health/settled";
  private static final String KEY = "/buckets/secret-orders/keys/first";
  private static final String READ = "GET " + KEY + " HTTP/1.1";

  private static LocalRing ring;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    ring = LocalRing.create(folder, 3, 8);
    ring.configure("/buckets/secret-orders", "'pw':2");
    ring.configure("/buckets/single", "'n_val':1");
    ring.change(LocalRing.put(KEY + "?w=3", "paid"));
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  @Test
  void permitsNoSecondStopWhileMemberIsCutOff() throws Exception {
    for (int member = 0; member < 3; member++) awaitStatus(member, MAY_STOP, 200);
    awaitStatus(1, SETTLED, 200);
    ring.separate(2, 0, 1);
    for (int member = 0; member < 3; member++) awaitStatus(member, MAY_STOP, 503);
    assertThat(get(1, MAY_STOP).text()).contains("cat is ").doesNotContain("secret-orders");
    assertThat(get(1, SETTLED).status()).isEqualTo(200);
    ring.separate(2);
    for (int member = 0; member < 3; member++) awaitStatus(member, MAY_STOP, 200);
  }

  @Test
  void becomesUnreadyAndEndsConnectionsWhileItStillServes() throws Exception {
    awaitStatus(0, SETTLED, 200);
    int port = Integer.parseInt(ring.address().split(":")[1]);
    try (RawConnection unused = new RawConnection(port);
        RawConnection idle = new RawConnection(port);
        RawConnection busy = new RawConnection(port);
        PbConnection protobuf = ring.connect()) {
      idle.send(READ);
      protobuf.ping();
      ring.change(LocalRing.json("POST", "/admin/ring/changes", "{'change':'leave','node':'ann'}"));

      awaitStatus(0, SETTLED, 503);
      assertThat(get(0, "/health/ready").status()).isEqualTo(200);
      assertThat(get(1, "/health/settled").text()).doesNotContain("leave");
      LocalRing.until(() -> {
        RawResponse response = busy.send(READ);
        assertThat(response.body()).isEqualTo("paid");
        return response.find("Connection").isPresent();
      });
      assertThat(idle.isAtEnd()).isTrue();
      assertThat(unused.isAtEnd()).isTrue();
      assertThat(protobuf.isClosed()).isTrue();
    } finally {
      ring.change(ObjectRequest.of("DELETE", "/admin/ring/changes"));
    }
    awaitStatus(0, SETTLED, 200);
  }

  private static void awaitStatus(int member, String path, int status) {
    LocalRing.until(() -> get(member, path).status() == status);
  }

  private static ObjectResponse get(int member, String path) throws Exception {
    return LocalRing.CLIENT.exchange(ring.address(member), ObjectRequest.of("GET", path));
  }
}
