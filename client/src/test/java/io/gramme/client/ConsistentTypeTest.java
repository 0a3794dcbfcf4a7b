package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gramme.client.FakeNode.Answer;
import io.gramme.client.FakeNode.Asked;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.logging.Logger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Writes to a consistent type that meet conflicts, refusals and lost responses. */
class ConsistentTypeTest {

  private static final String TAG = "X-Riak-Meta-Gramme-Write";
  private static final Answer ABSENT =
      consistent(404, "not found\n")
          .with("X-Gramme-Reason", "not_found")
          .with("X-Riak-Vclock", "none");
  private static final Answer FAILED =
      consistent(412, "the condition does not hold\n").with("X-Gramme-Reason", "changed");
  private static final Answer UNKNOWN = consistent(503, "request timed out\n");
  private static final Answer NOT_REPEATED =
      consistent(503, "not repeated: read the key\n").with("X-Gramme-Reason", "not_repeated");
  private static final Answer UNCHANGED = consistent(503, "no majority\n").with("Retry-After", "0");
  private static final Answer BUSY_PORT = Answer.error(503, "overloaded").with("Retry-After", "0");

  private final FakeNode ann = FakeNode.start();
  private final GrammeClient client = ann.connect();
  private final Bucket<String> names = client.bucket("names", Codec.text());

  /** The last word of {@code X-Gramme-Write} in each write. */
  private final List<String> attempts = new CopyOnWriteArrayList<>();

  private volatile String tag = "";

  @AfterEach
  void stop() {
    client.close();
    ann.close();
  }

  @Test
  void returnsRevisionOfRead() {
    script(value("a", 7), ABSENT);
    assertThat(names.get("k").revision()).isEqualTo(7);
    assertThat(names.get("k").revision()).isZero();
  }

  @Test
  void throwsConflictWhenContextIsOutdated() {
    script(FAILED, FAILED);
    assertThatExceptionOfType(ConflictException.class)
        .isThrownBy(() -> names.put("k", "a", new Context("r7")));
    assertThatExceptionOfType(ConflictException.class)
        .isThrownBy(() -> names.delete("k", new Context("r7")));
  }

  @Test
  void reportsNoConflictAfterUnknownOutcome() {
    Found<String> read = new Found<>(List.of("a"), new Context("r7"), 0, Resolver.refusing(), 7);
    for (Answer lost : List.of(UNKNOWN, FakeNode.CUT)) {
      script(lost, FAILED);
      assertUnknown(() -> names.put("k", "b", read.context()));
      script(lost, FAILED);
      assertUnknown(() -> names.delete("k", read.context()));
      script(lost, FAILED, ABSENT);
      assertUnknown(() -> names.deleteIfUnchanged("k", read));
      script(lost, UNCHANGED, FAILED, value("c", 9));
      assertUnknown(() -> names.putIfUnchanged("k", "b", read));
      script(lost, NOT_REPEATED, ABSENT);
      assertUnknown(() -> names.putIfAbsent("k", "b"));
    }
  }

  @Test
  void mayHaveSucceededWhenReadForTagFails() {
    script(UNKNOWN, NOT_REPEATED, UNCHANGED);
    assertUnknown(() -> names.putIfAbsent("k", "b"));
  }

  @Test
  void beginsAnewWhenNothingChanged() {
    script(UNCHANGED, UNCHANGED, written(7));
    names.put("k", "a");
    assertThat(attempts).containsExactly("first", "first", "first");
  }

  @Test
  void beginsAnewWhenRepeatAfterOverloadedPortIsRejected() {
    script(BUSY_PORT, NOT_REPEATED, written(7));
    names.put("k", "a");
    assertThat(attempts).containsExactly("first", "repeat", "first");
  }

  @Test
  void neverBeginsAnewAfterUnknownOutcome() {
    script(UNKNOWN, UNCHANGED, NOT_REPEATED, written(7));
    assertUnknown(() -> names.with(Options.DEFAULTS.repeatingBlindWrites()).put("k", "a"));
    assertThat(attempts).containsExactly("first", "repeat", "repeat");
  }

  @Test
  void changesValueOfLatestReadAfterConflict() {
    script(ABSENT, FAILED, value("a", 7), written(9));
    assertThat(names.updateAtomically("k", "", text -> text + "x")).isEqualTo("ax");
    script(value("a", 7), FAILED, value("b", 9), written(11));
    assertThat(names.update("k", "", text -> text + "x")).isEqualTo("bx");
    assertThat(ann.asked.get(ann.asked.size() - 1).context()).isEqualTo("r9");
  }

  @Test
  void appliesNoSecondChangeAfterUnknownOutcome() {
    script(value("a", 7), UNKNOWN, FAILED, value("axy", 11), written(13));
    assertUnknown(() -> names.updateAtomically("k", "", text -> text + "x"));
    assertThat(ann.asked).extracting(Asked::body).containsExactly("", "ax", "ax", "");
  }

  @Test
  void pausesInProportionToAttemptUntilTimeout() {
    Contention contention = new Contention(Duration.ofSeconds(2), Duration.ofSeconds(15));
    Duration attempt = Duration.ofMillis(10);
    assertThat(contention.pause(attempt, Duration.ZERO, 0.5)).contains(Duration.ofMillis(40));
    assertThat(contention.pause(attempt, Duration.ofSeconds(14), 0.5))
        .contains(Duration.ofMillis(5));
    assertThat(contention.pause(Duration.ofSeconds(5), Duration.ofSeconds(5), 1))
        .contains(Duration.ofSeconds(2));
    assertThat(contention.pause(attempt, Duration.ofSeconds(15), 0)).isEmpty();
  }

  @Test
  void writesNothingWhenTypeIsNotConsistent() {
    script(FakeNode.NOT_FOUND, Answer.of(200, "a"));
    List<ThrowingCallable> operations =
        List.of(
            () -> names.createAtomically("k", "x"),
            () -> names.replaceAtomically("k", "x", names.get("k")));
    for (ThrowingCallable each : operations)
      assertThatExceptionOfType(RefusedRequestException.class)
          .isThrownBy(each)
          .withMessageContaining("not consistent");
    assertThat(attempts).isEmpty();
  }

  @Test
  void renewsLeaseWithResultOfOwnWrite() {
    script(ABSENT, written(7).with("X-Gramme-Expires-In", "30"), written(9), FAILED);
    Found<String> lease = names.createAtomically("k", "h1").orElseThrow();
    assertThat(lease.revision()).isEqualTo(7);
    assertThat(lease.expiresIn()).contains(Duration.ofSeconds(30));
    Found<String> renewed =
        names.async().replaceAtomically(Name.of("k"), "h1", lease).join().orElseThrow();
    assertThat(renewed.revision()).isEqualTo(9);
    assertThat(names.replaceAtomically("k", "h1", renewed)).isEmpty();
    assertThat(ann.asked).extracting(Asked::context).endsWith("r7", "r9");
  }

  @Test
  void warnsWhenRenewalMakesLeasePermanent() {
    Found<String> lease = new Found<>(List.of("h"), new Context("r7"), 30, Resolver.refusing(), 7);
    List<String> warnings = new CopyOnWriteArrayList<>();
    Logger log = Logger.getLogger(Bucket.class.getName());
    log.setFilter(entry -> !warnings.add(entry.getMessage()));
    try {
      script(written(8).with("X-Gramme-Expires-In", "30"), FAILED, written(9));
      names.replaceAtomically("k", "h", lease);
      names.replaceAtomically("k", "h", lease);
      names.with(Options.DEFAULTS.neverExpiring()).replaceAtomically("k", "h", lease);
      assertThat(warnings).isEmpty();

      names.replaceAtomically("k", "h", lease);
      names.putIfUnchanged("k", "h", lease);
      script(value("h", 7).with("X-Gramme-Expires-In", "30"), written(9));
      names.update("k", "", holder -> holder);
      assertThat(warnings).hasSize(3).allMatch(it -> it.contains("/k had a TTL"));
    } finally {
      log.setFilter(null);
    }
  }

  @Test
  void findsRevisionOfOwnWriteByTagAndValue() {
    script(() -> value("h1", 7).with(TAG, tag), ABSENT, UNKNOWN, NOT_REPEATED);
    assertThat(names.createAtomically("k", "h1").orElseThrow().revision()).isEqualTo(7);
    script(() -> value("h2", 9).with(TAG, tag), ABSENT, UNKNOWN, NOT_REPEATED);
    assertUnknown(() -> names.createAtomically("k", "h1"));
  }

  private static void assertUnknown(ThrowingCallable write) {
    assertThatExceptionOfType(UnavailableException.class)
        .isThrownBy(write)
        .matches(UnavailableException::mayHaveSucceeded);
  }

  private void script(Answer... turns) {
    script(() -> turns[turns.length - 1], turns);
  }

  private void script(Supplier<Answer> afterwards, Answer... turns) {
    int before = ann.asked.size();
    ann.answering(asked -> {
      if (!asked.method().equals("GET")) {
        attempts.add(ann.headers.getFirst("X-Gramme-Write").split(" ")[2]);
        tag = ann.headers.getOrDefault(TAG, List.of("")).get(0);
      }
      int turn = ann.asked.size() - 1 - before;
      return turn < turns.length ? turns[turn] : afterwards.get();
    });
  }

  private static Answer value(String text, int revision) {
    return withRevision(consistent(200, text), revision);
  }

  private static Answer written(int revision) {
    return withRevision(consistent(204, ""), revision);
  }

  private static Answer withRevision(Answer answer, int revision) {
    return answer.with("X-Riak-Vclock", "r" + revision).with("X-Gramme-Revision", "" + revision);
  }

  private static Answer consistent(int status, String body) {
    return Answer.of(status, body).with("X-Gramme-Consistent", "true");
  }
}
