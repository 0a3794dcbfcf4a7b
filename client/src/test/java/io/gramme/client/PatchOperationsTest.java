package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gramme.client.FakeNode.Answer;
import io.gramme.client.FakeNode.Asked;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Renewals, merge patches and increments that meet refusals and lost responses. */
class PatchOperationsTest {

  private static final String PATH = "/types/default/buckets/b/keys/k";
  private static final Name KEY = Name.of("k");
  private static final Map<String, ?> FIELDS = Map.of("a", 1);
  private static final Answer UNKNOWN = consistent(503, "request timed out");
  private static final Answer UNCHANGED = consistent(503, "no majority").with("Retry-After", "0");

  @AutoClose private final FakeNode ann = FakeNode.start();
  @AutoClose private final GrammeClient client = ann.connect();
  private final Bucket<String> bucket = client.bucket("b", Codec.text());

  @Test
  void renewalSendsLifetimeAndReturnsValue() {
    ann.answering(Answer.of(200, "ann").with("X-Gramme-Expires-In", "1700"));
    Found<String> found =
        bucket.with(Options.DEFAULTS.expiring(Duration.ofMinutes(30)).pr(2)).getAndRenew("k");
    assertThat(found.value()).contains("ann");
    assertThat(found.secondsLeft()).isEqualTo(1700);
    assertThat(ann.asked)
        .containsExactly(new Asked("PATCH", PATH + "?pr=2&returnbody=true", "", "1800", ""));
    assertThat(ann.headers).doesNotContainKey("Content-type");
  }

  @Test
  void reportsKeyWithoutValueButNoUnknownType() {
    ann.answering(FakeNode.NOT_FOUND);
    assertThat(bucket.renew("k")).isFalse();
    assertThat(bucket.getAndRenew("k").isEmpty()).isTrue();
    assertThat(bucket.patch("k", FIELDS)).isFalse();
    assertThat(bucket.patchAndGet("k", FIELDS)).isEmpty();
    ann.answering(Answer.of(404, "no such type").with("X-Gramme-Reason", "unknown_type"));
    for (ThrowingCallable each : all())
      assertThatExceptionOfType(RefusedRequestException.class).isThrownBy(each);
  }

  @Test
  void failsRenewalWithoutQuorumUnlessItAlsoReads() {
    ann.answering(
        FakeNode.Answer.of(200, "1")
            .with("X-Riak-Vclock", "c")
            .with("X-Gramme-Warning", "the TTL may not be extended: w"));
    assertThatExceptionOfType(UnavailableException.class)
        .isThrownBy(() -> bucket.renew("k"))
        .matches(UnavailableException::mayHaveSucceeded);
    assertThat(bucket.getAndRenew("k").value()).isPresent();
  }

  @Test
  void onlyReadsWhenRenewalLacksMajority() {
    Answer starting = Answer.error(503, "not_ready");
    Answer minority =
        Answer.of(503, "not ready: no majority of the key's replicas votes")
            .with("X-Gramme-Reason", "not_ready");
    ann.answering(starting, minority, Answer.of(200, "ann"));
    assertThat(bucket.getAndRenew("k").value()).contains("ann");
    assertThat(ann.asked).extracting(Asked::method).containsExactly("PATCH", "PATCH", "GET");
  }

  /** A consistent type would reject a request that is marked as a repeat. */
  @Test
  void repeatsRenewalAfterUnknownOutcomeWithoutIdentity() {
    ann.answering(FakeNode.CUT, UNKNOWN, consistent(204, ""));
    assertThat(bucket.renew("k")).isTrue();
    assertThat(ann.asked).hasSize(3);
    assertThat(ann.headers.containsKey("X-Gramme-Write")).isFalse();
  }

  @Test
  void mergePatchKeepsNulls() {
    ann.answering(Answer.of(200, "new"));
    Map<String, Object> fields = new TreeMap<>(Map.of("a", 1, "b", Optional.empty()));
    fields.put("c", null);
    assertThat(bucket.async().patchAndGet(KEY, fields).join()).contains("new");
    assertThat(ann.asked.get(0).body()).isEqualTo("{\"a\":1,\"b\":null,\"c\":null}");
    assertThat(ann.headers.getFirst("Content-Type")).isEqualTo("application/merge-patch+json");
  }

  @Test
  void neverRepeatsChangeAfterUnknownOutcome() {
    Bucket<String> eager = bucket.with(Options.DEFAULTS.repeatingBlindWrites());
    for (Answer lost : List.of(FakeNode.CUT, UNKNOWN, Answer.of(504, "")))
      for (ThrowingCallable change :
          List.<ThrowingCallable>of(
              () -> eager.increment("k", 1), () -> eager.patch("k", FIELDS))) {
        ann.asked.clear();
        ann.answering(lost, Answer.of(200, "1"));
        assertThatExceptionOfType(UnavailableException.class)
            .isThrownBy(change)
            .matches(UnavailableException::mayHaveSucceeded);
        assertThat(ann.asked).hasSize(1);
      }
  }

  @Test
  void sendsIncrementToAnotherNodeIfNothingHasChanged() {
    try (FakeNode bob = FakeNode.start();
        GrammeClient both =
            GrammeClient.connect(
                ClientSettings.of(ann.address(), bob.address()).with(Coordination.SERVER_DRIVEN))) {
      for (FakeNode node : List.of(ann, bob))
        node.answering(
            any -> ann.asked.size() + bob.asked.size() == 1 ? UNCHANGED : consistent(200, "-7"));
      assertThat(both.bucket("b", Codec.text()).async().increment(KEY, -3).join()).isEqualTo(-7);
      assertThat(List.of(ann.asked, bob.asked))
          .containsOnly(List.of(new Asked("PATCH", PATH, "", "", "-3")));
    }
  }

  private List<ThrowingCallable> all() {
    return List.of(
        () -> bucket.renew("k"),
        () -> bucket.getAndRenew("k"),
        () -> bucket.patch("k", FIELDS),
        () -> bucket.increment("k", 1));
  }

  private static Answer consistent(int status, String body) {
    return Answer.of(status, body).with("X-Gramme-Consistent", "true");
  }
}
