package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gramme.client.FakeNode.Answer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Index entries in writes and reads. */
class IndexingTest {

  private static final Answer INDEXED =
      Answer.of(200, "bread")
          .with("X-Riak-Vclock", "seen")
          .with("x-riak-index-shop_bin", "a,b, c")
          .with("x-riak-index-size_int", "5 ,-7");

  private final FakeNode ann = FakeNode.start();
  private final GrammeClient client = ann.connect();
  private final Bucket<String> notes = client.bucket("notes", Codec.text());

  @AfterEach
  void stop() {
    client.close();
    ann.close();
  }

  @Test
  void writeSendsTermsOfValueInOneHeaderPerIndex() {
    ann.answering(FakeNode.DONE);
    notes
        .indexing("Word_bin", text -> Stream.of(text.split(" ")).map(Term::of).toList())
        .indexing("size_int", text -> List.of(Term.of(text.length())))
        .with(Options.DEFAULTS.w(1))
        .put("monday", "bread milk");
    assertThat(sent("word_bin")).containsExactly("bread, milk");
    assertThat(sent("size_int")).containsExactly("10");
  }

  @Test
  void writeSendsAllBytesOfUtf8() {
    ann.answering(FakeNode.DONE);
    notes.indexing("price_bin", text -> List.of(Term.of(text))).put("monday", "5 € net");
    assertThat(sent("price_bin").get(0).getBytes(StandardCharsets.ISO_8859_1))
        .isEqualTo("5 € net".getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void lineBreakInContextBeginsNoHeader() {
    ann.answering(FakeNode.DONE);
    notes.put("monday", "bread", new Context("seen\r\nx-riak-index-a_bin: x"));
    assertThat(sent("a_bin")).isEmpty();
  }

  @Test
  void readReturnsEntries() {
    ann.answering(INDEXED);
    assertThat(notes.get("monday").entries())
        .containsExactlyInAnyOrder(
            entry("shop_bin", "a,b"),
            entry("shop_bin", "c"),
            entry("size_int", "5"),
            entry("size_int", "-7"));
  }

  @Test
  void readReturnsEntriesOfAllSiblingsOnce() {
    String parts =
        "\r\n--X\r\nx-riak-index-a_bin: 1\r\nx-riak-index-a_bin: 2\r\n\r\nmilk"
            + "\r\n--X\r\nx-riak-index-a_bin: 2, 3\r\n\r\nmilk"
            + "\r\n--X\r\nx-riak-index-a_bin: 4\r\nX-Riak-Deleted: true\r\n\r\n\r\n--X--\r\n";
    ann.answering(
        Answer.of(300, parts)
            .with("Content-Type", "multipart/mixed; boundary=X")
            .with("X-Riak-Vclock", "seen"));
    assertThat(notes.get("monday").entries())
        .containsExactly(entry("a_bin", "1"), entry("a_bin", "2"), entry("a_bin", "3"));
  }

  @Test
  void everyWriteAfterReadKeepsItsEntries() {
    ann.answering(asked -> asked.method().equals("GET") ? INDEXED : FakeNode.DONE);
    Name key = Name.of("monday");
    Found<String> found = notes.get(key);
    List<Runnable> writes =
        List.of(
            () -> notes.put(key, "milk", found.context()),
            () -> notes.putIfUnchanged(key, "milk", found),
            () -> notes.update(key, "", text -> "milk"),
            () -> notes.async().put(key, "milk", found.context()).join(),
            () -> notes.async().putIfUnchanged(key, "milk", found).join());
    for (Runnable write : writes) {
      write.run();
      assertThat(sent("shop_bin")).containsExactly("a,b, c");
      assertThat(sent("size_int")).containsExactly("5, -7");
    }
  }

  @Test
  void updateReplacesOnlyTheIndexesThatBucketComputes() {
    ann.answering(asked -> asked.method().equals("GET") ? INDEXED : FakeNode.DONE);
    notes
        .indexing("size_int", text -> List.of(Term.of(text.length())))
        .update("monday", "", text -> "tea");
    assertThat(sent("size_int")).containsExactly("3");
    assertThat(sent("shop_bin")).containsExactly("a,b, c");
    notes.indexing("shop_bin", text -> List.of()).update("monday", "", text -> "tea");
    assertThat(sent("shop_bin")).isEmpty();
  }

  @Test
  void contextEqualsItsEncodedForm() {
    ann.answering(INDEXED);
    assertThat(notes.get("monday").context())
        .isEqualTo(new Context("seen"))
        .hasSameHashCodeAs(new Context("seen"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " a", "a ", "Doe, Jo", "a\r\nX-Injected: 1", "\0"})
  void rejectsTermThatHeaderWouldChange(String term) {
    Bucket<String> indexed = notes.indexing("a_bin", text -> List.of(Term.of(text)));
    assertThatIllegalArgumentException().isThrownBy(() -> indexed.put("monday", term));
    assertThat(indexed.async().putIfAbsent(Name.of("monday"), term)).isCompletedExceptionally();
    assertThat(ann.asked).isEmpty();
  }

  @Test
  void rejectsInvalidNameOfIndex() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> notes.indexing("customer", text -> List.of()))
        .withMessageContaining("_bin or _int");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> notes.indexing("a b_bin", text -> List.of(Term.of(1))).put("k", "v"));
  }

  private List<String> sent(String index) {
    return ann.headers.getOrDefault("X-riak-index-" + index, List.of());
  }

  private static IndexEntry entry(String index, String term) {
    return new IndexEntry(index, Term.of(term));
  }
}
