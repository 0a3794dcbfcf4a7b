package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.gramme.multijvm.ClientGroup.RequestOptions;
import io.gramme.multijvm.Corners.Corner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A client whose requests are near several limits at once harms no node and no other client. */
@Tag("long")
class CornersOfLimitsTest {
  private static final long SEED = Long.getLong("gramme.corners.seed", 20_261_228);

  /** The launcher gives the heap a quarter of {@code gramme.memory}. */
  private static final int HEAP_MEBIBYTES = 128;

  private static final int MIXED_CLIENTS = 48;
  private static final int MIXED_ROUNDS = Integer.getInteger("gramme.corners.rounds", 1);
  private static final RequestOptions PATIENT = new RequestOptions(2, 2, 25_000);

  /** On a busy machine, a garbage collection can take as long as the detection of a failure. */
  @RegisterExtension
  static final Jvms JVMS =
      Jvms.growing(
              "corners",
              4,
              "gramme.memory = 512 MiB",
              "gramme.ring.partitions = 32",
              "pekko.cluster.failure-detector.acceptable-heartbeat-pause = 30s")
          .withHeap(HEAP_MEBIBYTES);

  private final Random random = new Random(SEED);

  @AutoClose("shutdownNow")
  private final ExecutorService clients = Executors.newCachedThreadPool();

  @AutoClose private final Workload other = new Workload("other", JVMS);

  @Test
  void servesAnotherClientAndCompletesJoin() {
    System.out.println("[corners] seed " + SEED);
    ClientGroup group = other.addClients("client", PATIENT, JVMS.all().toArray(NodeProcess[]::new));
    List<CornerRequest> all = new ArrayList<>();
    Corners corners = new Corners(JVMS, random);

    other.begin("slow reader x slow writer");
    serveBesideSlowClient(corners);
    for (Corner corner : Iterables.concat(corners.all(), new PatchCorners(JVMS.node(1)).all())) {
      other.begin(corner.name());
      List<CornerRequest> requests = corner.requests().get();
      NodeProcess node = anyOf(JVMS.all());
      for (CornerRequest request : requests) request.complete(node);
      sendAtOnce(corner.name(), corner.clients(), requests, List.of(node));
      other.awaitServed(3, group);
      all.addAll(requests);
    }
    other.begin("all corners");
    for (int round = 0; round < MIXED_ROUNDS; round++)
      sendAtOnce("all corners", MIXED_CLIENTS, all, JVMS.all());
    other.close();
    System.out.println(String.join("\n", other.report()));
    assertThat(other.requestLog().all()).filteredOn(entry -> !entry.isServed()).isEmpty();

    NodeProcess joined = join();
    assertThat(other.history().missingFor(joined.client(), 2)).isEmpty();
    for (CornerRequest request : all) request.complete(joined);
    assertThat(JVMS.all()).allMatch(NodeProcess::isRunning);
  }

  /** A client at another address fills the memory for responses, and that for requests. */
  private static void serveBesideSlowClient(Corners corners) {
    NodeProcess node = JVMS.node(1);
    ObjectPath path = ObjectPath.plain("slow", "k");
    List<CornerRequest> requests = corners.largeValue(path);
    String keys = "{\"get\":[" + "\"k\",".repeat(99) + "\"k\"]}";
    String batch = "Content-Length: " + keys.length() + "\r\n\r\n" + keys;
    String upload = "Content-Length: 262144\r\nExpect: 100-continue\r\n\r\n";
    try (SlowClient slow = new SlowClient("127.0.0.2")) {
      Waiting.that("the slow client receives a batch")
          .until(() -> slow.statusOf(node.client(), "POST /buckets/slow/batch", batch) == 200);
      int status = 100;
      while (status == 100) status = slow.statusOf(node.client(), "PUT " + path.path(), upload);
      assertThat(status).as("a further write of the slow client").isEqualTo(503);

      for (CornerRequest request : requests)
        assertThat(request.answerOf(node)).as(request.name()).contains(request.expected());
      assertThat(slow.statusOf(node.client(), "GET " + path.path(), "\r\n"))
          .as("a further read of the slow client")
          .isEqualTo(503);
    }
  }

  private void sendAtOnce(
      String corner, int count, List<CornerRequest> requests, List<NodeProcess> nodes) {
    List<CompletableFuture<String>> sent = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      CornerRequest request = anyOf(requests);
      NodeProcess node = anyOf(nodes);
      sent.add(CompletableFuture.supplyAsync(() -> request.answerOf(node), clients));
    }
    Map<String, Integer> answers = new TreeMap<>();
    sent.forEach(answer -> answers.merge(answer.join(), 1, Integer::sum));
    System.out.println("[corners] " + corner + ", " + other.requestLog().age() + ": " + answers);
    for (NodeProcess node : JVMS.all())
      assertThat(node.isRunning())
          .as(() -> node + " runs after " + corner + "; it has logged:\n" + node.jvm().lastLines())
          .isTrue();
    assertThat(answers.keySet()).as(corner).noneMatch(answer -> answer.startsWith("500"));
  }

  private static NodeProcess join() {
    NodeProcess joining = JVMS.node(4);
    Operator operator = new Operator(JVMS.node(1));
    joining.start();
    operator.stageJoin(joining);
    operator.commit();
    JVMS.addMember(joining);
    JVMS.awaitSettled();
    Waiting.that("all transfers are settled").until(operator::isSettled);
    return joining;
  }

  private <T> T anyOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
