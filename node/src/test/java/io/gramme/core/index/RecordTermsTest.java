package io.gramme.core.index;

import static io.gramme.storage.Cart.CART;
import static io.gramme.storage.Cart.sibling;
import static io.gramme.storage.Cart.tagged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.RequestEntries;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecordTermsTest {

  @Test
  void splitsHeadersAndCountsEachTermOnce() {
    Value value =
        with(
            new Attribute("x-riak-index-n_int", "7 ,007,-0"),
            new Attribute("x-riak-index-t_bin", "a,b, c"),
            new Attribute("x-riak-index-t_bin", "c"),
            new Attribute("x-riak-index-u_bin", ""),
            new Attribute("Escaped-Index", "t_bin/d%2C+e%00"),
            new Attribute("X-Riak-Meta-t_bin", "f"));
    assertThat(RecordTerms.of(value))
        .containsExactly(
            term("n_int", "0"),
            term("n_int", "7"),
            term("t_bin", "a,b"),
            term("t_bin", "c"),
            term("t_bin", "d, e\0"),
            term("u_bin", ""));
  }

  @Test
  void skipsInvalidNamesAndTerms() {
    Value value =
        with(
            new Attribute("x-riak-index-n_int", "one, 2, , -"),
            new Attribute("x-riak-index-", "a"),
            new Attribute("x-riak-index-name", "a"),
            new Attribute("x-riak-index-$key", "a"),
            new Attribute("Escaped-Index", "a_bin"),
            new Attribute("Escaped-Index", "a_bin/b/c"),
            new Attribute("Escaped-Index", "n_int/%"));
    assertThat(RecordTerms.of(value)).containsExactly(term("n_int", "2"));
  }

  @Test
  void hasTermsOfAllSiblingsWithTheirLatestExpiry() {
    Siblings siblings =
        sibling(1, tagged("t_bin", "a, b, c").expiring(new Expiry.At(20)))
            .merge(sibling(2, tagged("t_bin", "b, d").expiring(new Expiry.At(10))))
            .merge(sibling(3, tagged("t_bin", "c")))
            .merge(sibling(4, new Tombstone()));
    assertThat(termsOf(siblings))
        .containsExactly(
            entry(term("t_bin", "a"), 20L),
            entry(term("t_bin", "b"), 20L),
            entry(term("t_bin", "c"), RecordTerms.NEVER),
            entry(term("t_bin", "d"), 10L));
  }

  @Test
  void hasNoTermsOfValueBesideState() {
    DataTypeState state = new DataTypeState(DataType.COUNTER, true, Blob.EMPTY);
    assertThat(termsOf(sibling(1, tagged("t_bin", "a")).merge(sibling(2, state)))).isEmpty();
  }

  @Test
  void hasNoTermsOfValueWhoseTwinWasReplaced() {
    WriteIdentity request = WriteIdentity.first(HybridTime.ofMillis(1_000), 1);
    LocalRecord first = write(LocalRecord.NONE, 1, request, "old");
    LocalRecord twin = write(LocalRecord.NONE, 2, request.repeated(), "old");
    LocalRecord replaced =
        write(first, 1, WriteIdentity.first(HybridTime.ofMillis(2_000), 2), "new");
    Siblings stored = replaced.siblings().merge(twin.siblings());
    assertThat(stored.size()).isEqualTo(2);
    assertThat(termsOf(stored)).containsOnlyKeys(term("t_bin", "new"));
  }

  @Test
  void countsKeyOncePerEntry() {
    Value value = tagged("n_int", "1, 2, 3");
    Key longer = Key.of("shop", "cart" + "x".repeat(1_000));
    assertThat(RecordTerms.storedBytes(longer, value) - RecordTerms.storedBytes(CART, value))
        .isEqualTo(3_000);
    assertThat(RecordTerms.storedBytes(longer, Value.text("milk"))).isZero();
  }

  private static LocalRecord write(
      LocalRecord record, long writer, WriteIdentity request, String term) {
    VersionVector seen = record.siblings().context();
    RequestEntries.Change requests = (inherited, dot) -> inherited.with(request, dot, false);
    var write = new LocalRecord.Write(seen, tagged("t_bin", term), request.time(), 9, requests);
    return record.write(write, 7, () -> writer).record();
  }

  private static Value with(Attribute... attributes) {
    return new Value("text/plain", List.of(attributes), Blob.EMPTY);
  }

  private static IndexTerm term(String name, String text) {
    IndexName index = IndexName.of(name);
    return new IndexTerm(index, index.term(Blob.utf8(text)).orElseThrow());
  }

  private static Map<IndexTerm, Long> termsOf(Siblings siblings) {
    return RecordTerms.of(Key.of("b", "k"), siblings, FieldIndexes.NONE);
  }
}
