package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A member that is down blocks neither new features nor the end of its own leave. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("ring")
class LostMemberTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.CHANGING;

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);
  private final NodeProcess third = JVMS.all().get(2);

  /** Only the journal of the first node contains what the third supports. */
  @Test
  @Order(1)
  void createsDataTypeAndUserAtNodeThatNeverMetAbsentMember() {
    JVMS.all().stream().filter(node -> node != first).forEach(NodeProcess::kill);
    second.disk().wipe();
    first.stop();
    first.start();
    second.start();
    second.awaitServing();
    awaitStatus(second, "/types/counters", "{\"props\":{\"datatype\":\"counter\"}}", 204);
    awaitStatus(second, "/admin/users", "{\"name\":\"shop\"}", 200);
  }

  /** It runs last, because the third member is gone afterwards. */
  @Test
  @Order(2)
  void settlesAfterRemovalOfMemberThatDiedWhileLeaving() {
    List<ObjectPath> paths =
        IntStream.range(0, 30).mapToObj(i -> ObjectPath.plain("orders", "k" + i)).toList();
    for (ObjectPath path : paths)
      assertThat(StoreClient.retrying(() -> third.client().put(path, "paid")).isAcknowledged())
          .isTrue();
    Operator operator = new Operator(first);
    JVMS.all().stream().filter(node -> node != third).forEach(Operator::pause);
    operator.stageLeave(third);
    operator.commit();
    third.kill();
    JVMS.removeMember(third);
    JVMS.all().forEach(Operator::resume);
    Waiting.that("the overview names the way out")
        .untilAsserted(() ->
            assertThat(first.client().object("/admin/overview").toString())
                .contains("force-remove " + third.id() + " && "));

    String removal = "{\"change\":\"force-remove\",\"node\":\"" + third.id() + "\"}";
    awaitStatus(first, "/admin/ring/changes", removal, 200);
    Object plan = first.client().object("/admin/plan").get("plan");
    awaitStatus(first, "/admin/ring/commit", "{\"plan\":\"" + plan + "\",\"force\":true}", 200);
    Waiting.that("all transfers are settled").until(operator::isSettled);
    for (ObjectPath path : paths)
      assertThat(StoreClient.retrying(() -> first.client().get(path)).values())
          .containsExactly("paid");
  }

  private static void awaitStatus(NodeProcess node, String path, String document, int status) {
    Waiting.that(node + " accepts " + document)
        .untilAsserted(() -> {
          NodeResponse response = node.client().post(path, document);
          assertThat(response.status()).as("%s", response).isEqualTo(status);
        });
  }
}
