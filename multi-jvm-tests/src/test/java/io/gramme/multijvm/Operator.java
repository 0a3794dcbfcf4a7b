package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.Gramme;
import io.gramme.cli.session.HttpNodeClient;
import io.gramme.cli.session.NodeClient;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Changes the membership through one node, as an operator does.
 *
 * @param node the node that receives the requests
 */
record Operator(NodeProcess node) {

  private static final int DONE = 200;
  private static final int REFUSED = 409;
  private static final NodeClient CLIENT = HttpNodeClient.withTimeout(Duration.ofSeconds(90));

  /** Stages the join of a node without a ring. */
  void stageJoin(NodeProcess joining) {
    stage("{\"change\":\"join\",\"by\":\"" + joining.client().address() + "\"}");
  }

  /** Requests the join of a node until the response states this reason against it. */
  void assertJoinRefused(NodeProcess joining, String reason) {
    String by = joining.client().address();
    assertRefused("/admin/ring/changes", "{\"change\":\"join\",\"by\":\"" + by + "\"}", reason);
  }

  /** The same at the node that wants to join the ring of a seed. */
  void assertJoinOfSeedRefused(NodeProcess seed, String reason) {
    assertRefused("/admin/ring/join", "{\"seed\":\"" + seed.client().address() + "\"}", reason);
  }

  private void assertRefused(String path, String document, String reason) {
    Waiting.that(node + " refuses " + document + ": " + reason)
        .untilAsserted(() -> {
          NodeResponse response = node.client().post(path, document);
          assertThat(response.status()).as("%s", response).isEqualTo(REFUSED);
          assertThat(response.body()).contains(reason);
        });
  }

  /** Stages the leave of a member. */
  void stageLeave(NodeProcess member) {
    stage("{\"change\":\"leave\",\"node\":\"" + member.id() + "\"}");
  }

  /** Stages the replacement of a member by a node without a ring. */
  void stageReplacement(NodeProcess member, NodeProcess by) {
    stage(
        "{\"change\":\"replace\",\"node\":\""
            + member.id()
            + "\",\"by\":\""
            + by.client().address()
            + "\"}");
  }

  private void stage(String change) {
    Waiting.that(node + " stages " + change)
        .untilAsserted(() -> {
          NodeResponse response = node.client().post("/admin/ring/changes", change);
          assertThat(response.status()).as("%s", response).isEqualTo(DONE);
        });
  }

  /** Commits the staged changes as soon as the plan has no problem. */
  void commit() {
    Waiting.that(node + " commits")
        .untilAsserted(() -> {
          Map<String, Object> plan = node.client().object("/admin/plan");
          assertThat(plan.get("refusals")).isEqualTo(List.of());
          String document = "{\"plan\":\"" + plan.get("plan") + "\",\"force\":false}";
          NodeResponse response = node.client().post("/admin/ring/commit", document);
          assertThat(response.status()).as("%s", response).isEqualTo(DONE);
        });
  }

  /** The output of {@code gramme status --cluster}. */
  String clusterStatus() {
    return run("status", "--cluster");
  }

  /** The output of a command at this node. */
  String run(String... arguments) {
    StringWriter output = new StringWriter();
    new Gramme(CLIENT, node.client().address())
        .commandLine()
        .setOut(new PrintWriter(output, true))
        .execute(arguments);
    return output.toString();
  }

  /** Whether a command at this node exits with 0. */
  boolean succeeds(String... arguments) {
    PrintWriter ignored = new PrintWriter(new StringWriter());
    var command = new Gramme(CLIENT, node.client().address()).commandLine();
    return command.setOut(ignored).setErr(ignored).execute(arguments) == 0;
  }

  /** The current ring. */
  Map<String, Object> ring() {
    return node.client().object("/admin/ring");
  }

  /** Whether all transfers are settled. */
  boolean isSettled() {
    return Boolean.TRUE.equals(ring().get("settled"));
  }

  /** Pauses the transfers to a node. */
  static void pause(NodeProcess receiver) {
    post(receiver, "pause");
  }

  /** Resumes the transfers to a node. */
  static void resume(NodeProcess receiver) {
    post(receiver, "resume");
  }

  private static void post(NodeProcess receiver, String action) {
    NodeResponse response = receiver.client().post("/admin/transfers/" + action, "{}");
    assertThat(response.status()).as("%s", response).isEqualTo(DONE);
  }

  /** The transfers to a node. */
  static List<Map<?, ?>> transfers(NodeProcess receiver) {
    List<?> all = (List<?>) receiver.client().object("/admin/transfers").get("transfers");
    return all.stream().<Map<?, ?>>map(each -> (Map<?, ?>) each).toList();
  }
}
