package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Riak's client for Java uses a ring with TLS and users, which grows to five nodes. */
@Tag("ports")
class RiakJavaClientTest {

  private static final int SOME = 30;
  private static final IssuedCertificates CERTIFICATES = certificates();

  @RegisterExtension
  static final Jvms JVMS =
      Jvms.growing("riak-client", 5, "gramme.ring.partitions = 16", Jvms.QUICK_REPAIR)
          .withCertificates(CERTIFICATES);

  private final NodeProcess first = JVMS.node(1);

  @Test
  void losesNoWriteWhileNodesJoinAndOneIsKilled() {
    RingUser shop = enforceGrants();
    try (RiakJavaClient client = connect(shop);
        RiakWriter replicated = RiakWriter.begin(client, 3);
        RiakWriter single = RiakWriter.begin(client, 1)) {
      List<RiakWriter> writers = List.of(replicated, single);
      writers.forEach(writer -> writer.awaitMore(SOME));
      joinTwoNodes(client);
      writers.forEach(writer -> writer.awaitMore(SOME));
      assertThat(single.failures()).as("failures with one replica during the join").isEmpty();

      JVMS.node(2).kill();
      replicated.awaitMore(SOME);
      assertFindsByField(client, shop.at(first));
      Waiting.that("a key with one replica is unavailable")
          .until(() -> !single.failures().isEmpty());
      JVMS.startAll();
      writers.forEach(writer -> writer.awaitMore(SOME));
      writers.forEach(RiakWriter::close);

      assertThat(replicated.failures()).as("failures with three replicas").isEmpty();
      JVMS.all().forEach(NodeProcess::awaitNoHints);
      JVMS.all().forEach(NodeProcess::awaitVerified);
      writers.forEach(RiakWriter::assertNoWriteIsLost);
    }
  }

  private static void assertFindsByField(RiakJavaClient client, StoreClient http) {
    client.put("records", "ann", "{\"city\":\"Oslo\"}");
    client.put("records", "bob", "{\"city\":\"Rome\"}");
    assertThat(
            http.putProperties("records", "{\"gramme_indexes\":{\"text_bin\":\"/city\"}}").status())
        .isEqualTo(204);
    var query = http.request("/buckets/records/index/text_bin/Oslo");
    Waiting.that("the index is built").until(() -> http.send(query).body().contains("ann"));
    assertThat(client.keysWithText("records", "O", "P")).containsExactly("ann");
  }

  /** Protects the ring, and returns a user who can write. The test continues as an operator. */
  private RingUser enforceGrants() {
    RingUser operator =
        RingUser.unknown(CERTIFICATES.trusted()).add(first, "ops", RingUser.OPERATOR);
    for (int number = 1; number <= 5; number++) JVMS.node(number).logIn(operator);
    RingUser guest = operator.add(first, "guest", "\"get\"");
    RingUser shop =
        operator.add(first, "shop", "\"get\",\"put\",\"list_keys\",\"index\",\"set_bucket\"");
    operator.change(first, "{\"clients\":\"require\"}");
    operator.change(first, "{\"access\":\"watch\"}");
    operator.change(first, "{\"access\":\"enforce\",\"force\":true}");
    try (RiakJavaClient reader = connect(guest)) {
      assertThat(reader.get("pages", "absent")).isEmpty();
      assertThatThrownBy(() -> reader.put("pages", "absent", "text"))
          .hasMessageContaining("riak_kv.put");
      assertThatThrownBy(() -> reader.keysWithText("pages", "a", "z"))
          .hasMessageContaining("riak_kv.index");
    }
    return shop;
  }

  /** Lets two nodes join. The client uses them during their transfers. */
  private void joinTwoNodes(RiakJavaClient client) {
    Operator operator = new Operator(first);
    List<NodeProcess> joining = List.of(JVMS.node(4), JVMS.node(5));
    joining.forEach(NodeProcess::start);
    joining.forEach(operator::stageJoin);
    operator.commit();
    joining.forEach(JVMS::addMember);
    JVMS.awaitSettled();
    joining.forEach(client::add);
    Waiting.that("all transfers are settled").until(operator::isSettled);
  }

  private static RiakJavaClient connect(RingUser user) {
    return new RiakJavaClient(JVMS.all(), user, CERTIFICATES.trustStore());
  }

  private static IssuedCertificates certificates() {
    IssuedCertificates issued =
        IssuedCertificates.create(Path.of("target", "nodes", "riak-client-ca"));
    issued.issue("n1", "n2", "n3", "n4", "n5");
    return issued;
  }
}
