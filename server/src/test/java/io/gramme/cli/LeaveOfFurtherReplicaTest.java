package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.session.ObjectRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dan leaves a ring whose N is 1, and whose keys have three replicas. */
@Tag("ring")
class LeaveOfFurtherReplicaTest {

  private static final int PARTITIONS = 8;
  private static final int OWNED_BY_DAN = PARTITIONS / 4;
  private static final int KEYS = 40;
  private static final String PATH = "/buckets/wide/keys/k";

  private LocalRing ring;

  @AfterEach
  void stop() throws Exception {
    ring.stop();
  }

  @Test
  void movesPartitionsInWhichOnlyFurtherReplicasChange(@TempDir Path folder) throws Exception {
    ring = LocalRing.create(folder, 4, PARTITIONS, 1);
    ring.configure("/buckets/wide", "'n_val':3");
    for (int key = 0; key < KEYS; key++) ring.change(LocalRing.put(PATH + key + "?pw=3", "paid"));
    orderTransfers("pause");
    ring.change(LocalRing.json("POST", "/admin/ring/changes", "{'change':'leave','node':'dan'}"));
    LocalRing.until(() -> {
      String plan = ring.read("/admin/plan").path("plan").asText();
      String order = "{'plan':'" + plan + "','force':false}";
      return ring.send(LocalRing.json("POST", "/admin/ring/commit", order)).isDone();
    });
    assertThat(ring.read("/admin/ring").at("/stages/pending").asInt()).isGreaterThan(OWNED_BY_DAN);

    orderTransfers("resume");
    LocalRing.until(() -> ring.read("/admin/ring").path("settled").asBoolean());
    for (int key = 0; key < KEYS; key++)
      assertThat(ring.get(PATH + key + "?r=1").isDone()).isTrue();
  }

  private void orderTransfers(String order) throws Exception {
    ObjectRequest request = LocalRing.json("POST", "/admin/transfers/" + order, "{}");
    for (int member = 0; member < 3; member++)
      assertThat(LocalRing.CLIENT.exchange(ring.address(member), request).isDone()).isTrue();
  }
}
