package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.client.FakeNode.Answer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The targets of requests when the client knows the ring. */
class ClientDrivenTest {

  private final FakeNode ann = FakeNode.start();
  private final FakeNode bob = FakeNode.start();
  private final FakeNode cat = FakeNode.start();
  private final FakeNode seed = FakeNode.start();

  @AfterEach
  void stop() {
    for (FakeNode each : new FakeNode[] {ann, bob, cat, seed}) each.close();
  }

  @Test
  void sendsRequestToOwnerOfKey() {
    seed.setRing(ring(1, 1, ann, bob, cat, ann));
    try (GrammeClient client = client()) {
      client.refreshRing().join();
      Bucket<String> notes = client.bucket("notes", Codec.text());
      Map<FakeNode, Integer> expected = new HashMap<>();
      for (int i = 0; i < 40; i++) {
        KeyLocation location = new KeyLocation("default", Name.of("notes"), Name.of("k" + i));
        FakeNode owner = new FakeNode[] {ann, bob, cat, ann}[location.partition(4)];
        expected.merge(owner, 1, Integer::sum);
        notes.get("k" + i);
      }
      assertThat(ann.asked).hasSize(expected.get(ann));
      assertThat(bob.asked).hasSize(expected.get(bob));
      assertThat(cat.asked).hasSize(expected.get(cat));
      assertThat(seed.asked).isEmpty();
    }
  }

  @Test
  void distributesReadsToAllPrimaries() {
    seed.setRing(ring(1, 2, ann, bob));
    try (GrammeClient client = client()) {
      client.refreshRing().join();
      Bucket<String> notes = client.bucket("notes", Codec.text());
      while (ann.asked.isEmpty() || bob.asked.isEmpty()) notes.get("monday");
      assertThat(seed.asked).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void sendsConsistentAndConditionalWritesToFirstRunningPrimary(boolean isConsistent) {
    FakeNode[] owners = {ann, bob, cat, ann};
    seed.setRing(ring(1, 3, owners));
    for (FakeNode each : owners)
      each.answering(
          isConsistent ? FakeNode.DONE.with("X-Gramme-Consistent", "true") : FakeNode.DONE);
    bob.close();
    try (GrammeClient client = client()) {
      client.refreshRing().join();
      Bucket<String> locks = client.bucket(BucketName.of("locks").inType("strict"), Codec.text());
      locks.put("first", "shows the type");
      for (int i = 0; i < 40; i++) {
        KeyLocation location = new KeyLocation("strict", Name.of("locks"), Name.of("k" + i));
        FakeNode owner = owners[location.partition(owners.length)];
        if (isConsistent) locks.put("k" + i, "value " + i);
        else locks.putIfAbsent("k" + i, "value " + i);
        assertThat((owner == bob ? cat : owner).asked)
            .extracting(FakeNode.Asked::body)
            .contains("value " + i);
      }
    }
  }

  @Test
  void usesNextNodeOfPreferenceListWhenOwnerIsDown() {
    seed.setRing(ring(1, 1, ann, bob));
    ann.close();
    bob.answering(Answer.of(200, "bread"));
    try (GrammeClient client = client()) {
      client.refreshRing().join();
      Bucket<String> notes = client.bucket("notes", Codec.text());
      for (int i = 0; i < 20; i++) assertThat(notes.get("k" + i).value()).contains("bread");
      assertThat(seed.asked).isEmpty();
    }
  }

  @Test
  void avoidsOwnerThatTheRingNamesAsLate() {
    seed.setRing(ring(1, 1, ann, bob));
    for (FakeNode each : new FakeNode[] {ann, bob})
      each.answering(
          FakeNode.DONE.with("X-Gramme-Late", "unknown,n" + ann.address().replace(':', '-')));
    try (GrammeClient client = client()) {
      client.refreshRing().join();
      for (int i = 0; i < 40; i++) client.bucket("notes", Codec.text()).put("k" + i, "bread");
      assertThat(ann.asked).hasSizeLessThan(5);
    }
  }

  @Test
  void usesSeedsWithoutRing() {
    try (GrammeClient client = client()) {
      assertThat(client.refreshRing().join()).isZero();
      client.bucket("notes", Codec.text()).get("monday");
      assertThat(seed.asked).hasSize(1);
    }
  }

  @Test
  void usesSeedsWhenRingHasNoAddresses() {
    seed.setRing(ring(1, 1, ann, bob).replaceAll("127.0.0.1:[0-9]+", ""));
    try (GrammeClient client = client()) {
      assertThat(client.refreshRing().join()).isEqualTo(1);
      client.bucket("notes", Codec.text()).get("monday");
      assertThat(seed.asked).hasSize(1);
    }
  }

  @Test
  void keepsKnownRingAfterInvalidDocument() {
    seed.setRing(ring(3, 1, ann));
    try (GrammeClient client = client()) {
      client.refreshRing().join();
      for (String invalid : new String[] {"", "[]", "{\"owners\": [\"x\",\"y\",\"z\"]}", "{\"a"}) {
        seed.setRing(invalid);
        ann.setRing(invalid);
        assertThat(client.refreshRing().join()).as(invalid).isEqualTo(3);
      }
    }
  }

  @Test
  void readsRingAtOnceWhenResponseHasLaterEpoch() {
    seed.setRing(ring(1, 1, ann));
    try (GrammeClient client = client()) {
      client.refreshRing().join();
      ann.setRing(ring(2, 1, bob));
      ann.answering(Answer.of(200, "bread").with("X-Gramme-Ring", "2"));
      client.bucket("notes", Codec.text()).get("monday");
      await().until(() -> client.stats().ringEpoch() == 2);
      client.bucket("notes", Codec.text()).get("monday");
      assertThat(bob.asked).hasSize(1);
    }
  }

  @Test
  void ignoresEarlierAndMissingEpoch() {
    seed.setRing(ring(5, 1, ann));
    try (GrammeClient client = client()) {
      client.refreshRing().join();
      long before = client.stats().ringReads();
      for (String epoch : new String[] {"4", "5", "six", "", "-9", "99999999999999999999"}) {
        ann.answering(FakeNode.NOT_FOUND.with("X-Gramme-Ring", epoch));
        client.bucket("notes", Codec.text()).get("monday");
      }
      assertThat(client.stats().ringReads()).isEqualTo(before);
    }
  }

  @Test
  void readsRingPeriodically() {
    seed.setRing(ring(1, 1, ann));
    ann.setRing(ring(1, 1, ann));
    try (GrammeClient client =
        GrammeClient.connect(settings().refreshingEvery(Duration.ofMillis(20)))) {
      await().until(() -> client.stats().ringEpoch() == 1);
      seed.setRing(ring(2, 1, bob));
      ann.setRing(ring(2, 1, bob));
      await().until(() -> client.stats().ringEpoch() == 2);
    }
  }

  @Test
  void sendsNothingToRestoredCopyOrOtherServerAtAddressOfMember() {
    seed.setRing(ring(1, 1, ann, bob, cat, ann));
    ann.identity = "ring/restored";
    bob.identity = "";
    try (GrammeClient client = client()) {
      readKeys(client);

      assertThat(ann.asked).isEmpty();
      assertThat(bob.asked).isEmpty();
      assertThat(cat.asked).hasSize(20);
    }
  }

  @Test
  void routesToMemberAgainAfterItsDiskIsWiped() {
    seed.setRing(ring(1, 1, ann));
    try (GrammeClient client = client()) {
      readKeys(client);
      ann.identity = "ring/wiped";
      ann.asked.clear();
      seed.setRing(ring(1, 1, ann));

      await()
          .until(() ->
              client.bucket("notes", Codec.text()).get("k").value().isEmpty()
                  && !ann.asked.isEmpty());
    }
  }

  @Test
  void routesToMemberWhoseRingHasNoIdentityYet() {
    ann.identity = "/first";
    seed.setRing(ring(1, 1, ann));
    try (GrammeClient client = client()) {
      readKeys(client);
      assertThat(ann.asked).hasSize(20);
    }
  }

  @Test
  void usesSeedAtOnceWhenNoAdvertisedAddressIsReachable() {
    seed.setRing(ring(1, 1, ann, bob));
    ann.close();
    bob.close();
    try (GrammeClient client = client()) {
      readKeys(client);

      assertThat(client.stats().retries()).isZero();
    }
  }

  @Test
  void acceptsOtherIdentityWithoutSeedOnlyFromKnownDisk() {
    seed.setRing(ring(1, 1, ann));
    try (GrammeClient client = client()) {
      client.refreshRing().join();
      seed.close();
      ann.identity = "other/other";
      ann.setRing(ring(2, 1, ann));
      assertThat(client.refreshRing().join()).isEqualTo(1);

      ann.identity = "gained/first";
      ann.setRing(ring(3, 1, ann));
      assertThat(client.refreshRing().join()).isEqualTo(3);
    }
  }

  @Test
  void followsRestoreInPlaceWhileOneSeedRefusesConnections() {
    try (GrammeClient client = clientOfRing(ann, bob, cat, ann)) {
      ann.close();
      restore("restored", ann, bob, cat);
      bob.setRing(ring(1, 3, ann, bob, cat, bob));
      assertThat(client.refreshRing().join()).isEqualTo(1);

      bob.close();
      cat.identity = "with-founders/restored";
      cat.setRing(ring(2, 3, ann, bob, cat, bob));
      assertThat(client.refreshRing().join()).isEqualTo(2);
    }
  }

  @Test
  void followsRestoreOfTwoMembersWhileOneSeedIsSilent() {
    try (GrammeClient client = clientOfRing(ann, bob)) {
      ann.isSilent = true;
      restore("restored", ann, bob);
      bob.setRing(ring(1, 3, ann, bob));
      assertThat(client.refreshRing().join()).isEqualTo(1);
    }
  }

  @Test
  void staysWhenAnotherRingHasAddressOfOneSeedAndMembersAreAway() {
    try (GrammeClient three = clientOfRing(ann, bob, cat, ann);
        GrammeClient two = clientOfRing(ann, bob)) {
      ann.close();
      cat.close();
      restore("trial", bob);
      bob.setRing(ring(1, 3, bob, seed));
      assertThat(two.refreshRing().join()).isEqualTo(7);
      // A restored node lists the addresses and disks of its original until it meets the others.
      bob.setRing(ring(1, 3, ann, bob, cat, ann));
      assertThat(three.refreshRing().join()).isEqualTo(7);
    }
  }

  @Test
  void staysWhenSeedOutsideItsRingLeadsToTrialRestore() {
    ann.setRing(ring(7, 3, ann));
    try (GrammeClient client =
        GrammeClient.connect(ClientSettings.of(ann.address(), bob.address(), cat.address()))) {
      client.refreshRing().join();
      ann.close();
      restore("trial", bob, cat);
      bob.setRing(ring(1, 3, ann, bob, cat, ann));
      assertThat(client.refreshRing().join()).isEqualTo(7);
    }
  }

  /** A client with the seeds ann and bob, which knows epoch 7 of a ring. */
  private GrammeClient clientOfRing(FakeNode... owners) {
    for (FakeNode each : owners) each.setRing(ring(7, 3, owners));
    Duration second = Duration.ofSeconds(1);
    GrammeClient client =
        GrammeClient.connect(
            ClientSettings.of(ann.address(), bob.address())
                .with(new Timeouts(second, second, second.multipliedBy(10))));
    await().until(() -> client.refreshRing().join() == 7);
    return client;
  }

  private static void restore(String ring, FakeNode... nodes) {
    for (FakeNode each : nodes) each.identity = ring + "/" + ring;
  }

  private static void readKeys(GrammeClient client) {
    client.refreshRing().join();
    for (int i = 0; i < 20; i++) client.bucket("notes", Codec.text()).get("k" + i);
  }

  private ClientSettings settings() {
    return ClientSettings.of(seed.address())
        .with(Hedging.OFF)
        .refreshingEvery(Duration.ofHours(1))
        .with(new Backoff(Duration.ofMillis(1), Duration.ofMillis(2), 4))
        .with(new Timeouts(Duration.ofSeconds(5), Duration.ofSeconds(60), Duration.ofMinutes(2)));
  }

  private GrammeClient client() {
    return GrammeClient.connect(settings());
  }

  /** The JSON of a ring. Its members are the owners. */
  static String ring(long epoch, int replicas, FakeNode... owners) {
    StringBuilder nodes = new StringBuilder();
    StringBuilder list = new StringBuilder();
    for (FakeNode each : owners) {
      nodes.append(
          ",{\"id\":\"n%s\",\"zone\":\"\",\"http\":\"%s\",\"recipient\":\"%s\"}"
              .formatted(each.address().replace(':', '-'), each.address(), each.identity));
      list.append(",\"n").append(each.address().replace(':', '-')).append('"');
    }
    return "{\"epoch\":%d,\"replicas\":%d,\"nodes\":[%s],\"owners\":[%s]}"
        .formatted(epoch, replicas, nodes.substring(1), list.substring(1));
  }
}
