package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.client.Bucket;
import io.gramme.client.BucketName;
import io.gramme.client.Codec;
import io.gramme.client.GrammeClient;
import io.gramme.client.Name;
import io.gramme.client.Options;
import io.gramme.client.RemoteMap;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Renewals, merge patches, increments and expiring maps work while one member of five is down. */
@Tag("ring")
class SessionsOnFiveNodesTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.FIVE;

  /** So many keys that the missing member is the first primary of some. */
  private static final List<String> KEYS = IntStream.range(0, 40).mapToObj(i -> "s" + i).toList();

  private static final int INCREMENTS = 48;

  record Session(String user, String language) {}

  private final StoreClient first = JVMS.node(1).client();
  private final StoreClient fifth = JVMS.node(5).client();
  private final Operator operator = new Operator(JVMS.node(1));

  @AutoClose
  private final GrammeClient client = GrammeClient.connect(fifth.address(), first.address());

  @Test
  void servesSessionsAndCartsWithoutOneMember() {
    createType("shop", "gramme_consistent=true");
    createType("cart-maps", "datatype=map", "gramme_expires_in=3600");
    for (String key : KEYS)
      for (String type : List.of("shop", "default"))
        sessions(type, 600).put(key, new Session(key, "en"));
    JVMS.node(5).kill();
    for (int node = 1; node <= 4; node++) JVMS.awaitNoticed(JVMS.node(node), 4);

    for (String key : KEYS) {
      assertThat(sessions("shop", 600).patchAndGet(key, Map.of("language", "de")))
          .contains(new Session(key, "de"));
      for (String type : List.of("shop", "default")) renewAndEndSome(type, key);
      RemoteMap cart = client.map(BucketName.of("carts").inType("cart-maps"), key);
      cart.update(change -> change.register("tea").assign("2"));
    }
    incrementAtOnce();
    String nodes = "--node=" + fifth.address() + "," + first.address();
    assertThat(operator.run("increment", "--type", "shop", "numbers/orders", nodes).strip())
        .isEqualTo(Integer.toString(INCREMENTS + 1));

    JVMS.startAll();
    for (String key : KEYS) {
      for (String type : List.of("shop", "default")) {
        NodeResponse session = readAtFifth(type + "/buckets/sessions/keys/" + key);
        assertThat(session.status()).as("%s in %s", key, type).isEqualTo(isEnded(key) ? 404 : 200);
        if (!isEnded(key)) assertThat(secondsLeft(session)).isBetween(601L, 7_200L);
      }
      NodeResponse cart = readAtFifth("cart-maps/buckets/carts/datatypes/" + key);
      assertThat(cart.body()).contains("\"tea_register\":\"2\"");
      assertThat(secondsLeft(cart)).isBetween(1L, 3_600L);
    }
  }

  private void renewAndEndSome(String type, String key) {
    Bucket<Session> sessions = sessions(type, 7_200);
    assertThat(sessions.getAndRenew(key).secondsLeft())
        .as("%s in %s", key, type)
        .isGreaterThan(600);
    if (!isEnded(key)) return;
    sessions.delete(key);
    assertThat(sessions.renew(key)).as("%s in %s", key, type).isFalse();
  }

  private void incrementAtOnce() {
    Bucket<String> numbers = client.bucket(BucketName.of("numbers").inType("shop"), Codec.text());
    var sums =
        IntStream.range(0, INCREMENTS)
            .mapToObj(i -> numbers.async().increment(Name.of("orders"), 1))
            .toList();
    assertThat(sums.stream().map(CompletableFuture::join))
        .containsExactlyInAnyOrderElementsOf(
            LongStream.rangeClosed(1, INCREMENTS).boxed().toList());
  }

  /** The command waits until the replicas of a consistent type have enrolled. */
  private void createType(String type, String... properties) {
    operator.run(
        Stream.concat(Stream.of("types", "create", type), Stream.of(properties))
            .toArray(String[]::new));
    for (StoreClient node : JVMS.clients())
      Waiting.that(node.address() + " has the type " + type)
          .until(() -> node.send(node.request("/types/" + type + "/props")).status() == 200);
  }

  private Bucket<Session> sessions(String type, int seconds) {
    return client
        .bucket(BucketName.of("sessions").inType(type), Codec.json(Session.class))
        .with(Options.DEFAULTS.expiring(Duration.ofSeconds(seconds)).pr(2).pw(2));
  }

  private NodeResponse readAtFifth(String path) {
    return StoreClient.retrying(() -> fifth.send(fifth.request("/types/" + path + "?pr=3")));
  }

  private static boolean isEnded(String key) {
    return KEYS.indexOf(key) % 2 == 0;
  }

  private static long secondsLeft(NodeResponse response) {
    return Long.parseLong(response.header("X-Gramme-Expires-In"));
  }
}
