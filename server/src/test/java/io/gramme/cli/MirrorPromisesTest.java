package io.gramme.cli;

import static io.gramme.cli.LocalRing.put;
import static io.gramme.cli.LocalRing.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.cli.session.ObjectRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a successful mirror promises, after events that no feed names. */
@Tag("copies")
class MirrorPromisesTest {

  private static final String ORDERS = "/types/shop/buckets/orders";
  private static final String CARTS = "/types/shop/buckets/carts";

  @TempDir Path folder;
  private LocalRing source;
  private LocalRing target;
  private MirrorPair pair;

  private void start(int targetMembers, String properties) throws Exception {
    source = LocalRing.create(folder.resolve("source"), 1, 4);
    target = LocalRing.create(folder.resolve("target"), targetMembers, 8);
    pair = MirrorPair.ofType(source, target, folder.resolve("state"), "shop");
    source.createType("shop", "'gramme_changes':true," + properties);
    for (String bucket : List.of(ORDERS, CARTS))
      until(() -> source.send(put(bucket + "/keys/k", "1")).isDone());
    pair.once();
  }

  @AfterEach
  void stop() throws Exception {
    source.stop();
    target.stop();
  }

  @Test
  void statesItsSelectionAndFailsForAnUnknownName() throws Exception {
    start(1, "'allow_mult':false");
    CommandRun typo = pair.run("--once", "--bucket", "order");
    assertThat(typo.exit()).isOne();
    assertThat(typo.err()).contains("shop/orders", "Check --bucket");
    assertThat(pair.atTarget("mirror status").exit()).isOne();
    assertThat(pair.run("--once", "--resync", "--bucket", "orders").exit()).isZero();
    assertThat(pair.atTarget("mirror status").out()).contains("the bucket orders of the type shop");
    source.change(put(CARTS + "/keys/k", "2"));
    pair.once();
    pair.assertEqualExports();
  }

  @Test
  void copiesOtherBucketsBesideALostFeedAndAFilledBucket() throws Exception {
    start(1, "'allow_mult':false");
    String filled = "/types/shop/buckets/filled/keys/k";
    source.change(ObjectRequest.of("DELETE", CARTS + "/keys/k"));
    source.configure(CARTS, "'gramme_changes':false");
    source.change(put(ORDERS + "/keys/k", "2"));
    source.change(put(filled, "source"));
    target.change(put(filled, "target"));
    assertThat(pair.run("--once").exit()).isOne();
    assertThat(pair.status().path("conflicts").asInt()).isEqualTo(2);
    assertThat(target.get(ORDERS + "/keys/k").text()).isEqualTo("2");
    assertThat(target.get(CARTS + "/keys/k").text()).isEqualTo("1");
    for (String key : List.of(filled, CARTS + "/keys/k"))
      target.change(ObjectRequest.of("DELETE", key));
    pair.once();
    pair.assertEqualExports();
  }

  @Test
  void revivesNoKeyByALateWrite() throws Exception {
    start(1, "'gramme_consistent':true");
    String key = ORDERS + "/keys/late";
    source.change(put(key, "1"));
    AtomicReference<ObjectRequest> delayed = new AtomicReference<>();
    MirrorPair.Network killing =
        (node, request, client) -> {
          if (!MirrorPair.writesInto("shop", request)) return client.exchange(node, request);
          delayed.set(request);
          throw new MirrorPair.Kill();
        };
    assertThatThrownBy(() -> pair.run(killing, "--once")).isInstanceOf(MirrorPair.Kill.class);
    source.change(ObjectRequest.of("DELETE", key));
    pair.once();
    assertThat(target.send(delayed.get()).text()).contains("after its deadline");
    assertThat(target.get(key).status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void comparesAllKeysAgainAfterTheTargetHasLostADisk(int replicas) throws Exception {
    start(3, "'n_val':" + replicas);
    for (int key = 0; key < 30; key++) source.change(put(ORDERS + "/keys/k" + key, "1"));
    pair.once();
    target.loseDisk(2);
    CommandRun run = pair.run("--once");
    assertThat(run.exit()).as("%s", run).isZero();
    assertThat(run.err()).contains("Comparing all keys again");
    pair.assertEqualExports();
  }

  @Test
  void returnsTheCodeForARestartAfterAnUnexpectedFailure() throws Exception {
    start(1, "'allow_mult':false");
    MirrorPair.Network failing =
        (node, request, client) -> {
          if (request.method().equals("POST")) throw new IllegalStateException("a planned failure");
          return client.exchange(node, request);
        };
    assertThat(pair.run(failing, "--once").exit()).isEqualTo(3);
  }
}
