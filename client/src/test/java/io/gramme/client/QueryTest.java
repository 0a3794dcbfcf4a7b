package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gramme.client.FakeNode.Answer;
import io.gramme.client.FakeNode.Asked;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Queries of indexes, with nodes whose responses the test defines. */
class QueryTest {

  private static final Query SIZES = Query.range("size_int", -1, 9);
  private static final Answer FIRST =
      Answer.of(200, "{\"results\":[{\"1\":\"a\"},{\"2\":\"b+c\"}],\"continuation\":\"x=\"}");
  private static final Answer LAST = Answer.of(200, "{\"results\":[{\"3\":\"d\"}]}");
  private static final List<Match> ALL =
      List.of(match("1", "a"), match("2", "b c"), match("3", "d"));

  private final FakeNode ann = FakeNode.start();
  private final GrammeClient client = ann.connect();
  private final Bucket<String> notes = client.bucket("notes", Codec.text());

  @AfterEach
  void stop() {
    client.close();
    ann.close();
  }

  @Test
  void raisesItsRToThePrOfTheOptions() {
    assertThat(Options.DEFAULTS.pr(3).ofQuery()).containsEntry("r", "3").containsKey("quorum");
    assertThat(Options.DEFAULTS.r(2).pr(1).ofQuery()).containsEntry("r", "2");
    assertThat(Options.DEFAULTS.pr(0).ofQuery()).containsEntry("r", "quorum");
  }

  @Test
  void sendsTermsExpressionAndOptions() {
    ann.answering(LAST);
    notes
        .with(Options.DEFAULTS.r(1).w(3).timeout(Duration.ofSeconds(2)))
        .query(Query.range("Shop_bin", "..", "a/b c").matching("^a+&"), 5, "x=");
    assertThat(ann.asked)
        .extracting(Asked::path)
        .containsExactly(
            "/types/default/buckets/notes/index/shop_bin/%2E%2E/a%2Fb+c?encoded=true"
                + "&return_terms=true&term_regex=%5Ea%2B%26&max_results=5&r=1&timeout=2000"
                + "&continuation=x%3D");
  }

  @Test
  void readsPageOnlyWhenStreamNeedsIt() {
    ann.answering(FIRST, LAST);
    Iterator<Match> matches = notes.query(SIZES).iterator();
    assertThat(ann.asked).isEmpty();
    List<Match> all = new ArrayList<>(List.of(matches.next(), matches.next()));
    assertThat(ann.asked).hasSize(1);
    matches.forEachRemaining(all::add);
    assertThat(all).isEqualTo(ALL);
    assertThat(ann.asked.get(1).path()).endsWith("&continuation=x%3D");
  }

  @Test
  void endsAtEmptyPageAfterFullOne() {
    ann.answering(FIRST, Answer.of(200, "{\"results\":[]}"));
    assertThat(notes.query(SIZES).toList()).isEqualTo(ALL.subList(0, 2));
  }

  @Test
  void throwsWhenLaterPageFails() {
    ann.answering(FIRST, Answer.of(503, "insufficient_vnodes_available: partition 7"));
    assertThatExceptionOfType(UnavailableException.class)
        .isThrownBy(() -> notes.query(SIZES).toList())
        .withMessageContaining("partition 7");
  }

  @Test
  void readsSmallerPagesWhenOneIsTooLarge() {
    ann.answering(asked -> asked.path().contains("=250&") ? LAST : Answer.of(413, "too large"));
    assertThat(notes.query(SIZES).toList()).containsExactly(match("3", "d"));
    ann.answering(Answer.of(413, "too large"));
    assertThatExceptionOfType(TooLargeException.class)
        .isThrownBy(() -> notes.query(SIZES).toList());
  }

  @Test
  void throwsWhenResponseIsNoPageOrRepeatsItsContinuation() {
    for (Answer answer : List.of(FIRST, Answer.of(200, ""), Answer.of(200, "{\"results\":[{}]}"))) {
      ann.answering(answer);
      assertThatExceptionOfType(MalformedAnswerException.class)
          .isThrownBy(() -> notes.query(SIZES).toList());
    }
  }

  @Test
  void addsTermsThatNodeOmits() {
    ann.answering(Answer.of(200, "{\"keys\":[\"a\"]}"));
    assertThat(notes.query(Query.exact("size_int", 7)).toList()).containsExactly(match("7", "a"));
    assertThat(notes.query(Query.allKeys()).toList()).containsExactly(match("a", "a"));
  }

  @Test
  void rejectsInvalidQuery() {
    assertThatIllegalArgumentException().isThrownBy(() -> Query.exact("size", 1));
    assertThatIllegalArgumentException().isThrownBy(() -> notes.query(SIZES, 0, ""));
  }

  @Test
  void futureCompletesAfterAllResults() {
    ann.answering(FIRST, LAST);
    List<Match> all = new CopyOnWriteArrayList<>();
    notes.async().query(SIZES, all::add).join();
    assertThat(all).isEqualTo(ALL);
  }

  @Test
  void cancelledFutureReadsNoFurtherPage() {
    ann.answering(FIRST, LAST);
    ClientSettings settings = ClientSettings.of(ann.address()).with(new Limits(1, 1024, 1024));
    try (GrammeClient single = GrammeClient.connect(settings)) {
      Bucket<String> bucket = single.bucket("notes", Codec.text());
      CompletableFuture<CompletableFuture<Void>> started = new CompletableFuture<>();
      started.complete(bucket.async().query(SIZES, match -> started.join().cancel(false)));
      // The next operation starts only after the query has released its permit.
      Awaitility.await()
          .ignoreException(BusyClientException.class)
          .until(() -> bucket.query(SIZES, 1, "").isLast());
      assertThat(ann.asked).hasSize(2);
    }
  }

  private static Match match(String term, String key) {
    return new Match(Term.of(term), Name.of(key));
  }
}
