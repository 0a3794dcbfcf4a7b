package io.gramme.api.metadata;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.index.IndexName;
import io.gramme.core.index.IndexTerm;
import io.gramme.core.index.RecordTerms;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class MetadataProperties {

  private static final String TOKEN = "[-!#$%&'*+.^_`|~0-9A-Za-z]+";
  private static final String ONE_LINE = "[^\\x00-\\x08\\x0a-\\x1f\\x7f]*";

  @Example
  void showsAllTermsOfAnIndexAtItsFirstPosition() {
    Attribute age = new Attribute("x-riak-index-age_int", "7");
    Attribute row = new Attribute("x-riak-meta-row", "1");
    String town = "x-riak-index-town_bin";
    List<Attribute> stored =
        List.of(new Attribute(town, "Ulm"), row, age, new Attribute(town, "Rome"));
    assertThat(Metadata.shown(stored)).containsExactly(new Attribute(town, "Ulm, Rome"), row, age);
  }

  @Property(tries = 500)
  void returnsStoredMetadata(@ForAll("metadata") Metadata sent) {
    Metadata read = Metadata.of(sent.toValue(Blob.EMPTY));
    assertThat(read.contentType()).isEqualTo(sent.contentType());
    assertThat(read.encoding()).isEqualTo(sent.encoding());
    assertThat(read.links()).isEqualTo(sent.links());
    assertThat(read.userMetadata()).isEqualTo(sent.userMetadata());
    assertThat(read.indexes()).containsExactlyInAnyOrderElementsOf(sent.indexes());
  }

  @Property(tries = 500)
  void indexesExactlyTheSentTerms(@ForAll("metadata") Metadata sent) {
    Set<IndexTerm> terms = new HashSet<>();
    for (IndexEntry entry : sent.indexes()) {
      IndexName index = new IndexName(entry.index());
      terms.add(new IndexTerm(index, index.term(entry.term()).orElseThrow()));
    }
    assertThat(Set.copyOf(RecordTerms.of(sent.toValue(Blob.EMPTY)))).isEqualTo(terms);
  }

  @Property(tries = 500)
  void storesAndShowsOnlyValidHeaders(@ForAll("metadata") Metadata sent) {
    Value value = sent.toValue(Blob.EMPTY);
    assertThat(value.contentType()).matches(ONE_LINE);
    for (Attribute stored : value.attributes()) {
      for (Attribute attribute : List.of(stored, EscapedEntry.shown(stored))) {
        assertThat(attribute.name()).matches(TOKEN);
        assertThat(attribute.text()).matches(ONE_LINE);
      }
    }
  }

  /** Records on disk have these attributes, so the texts never change. */
  @Example
  void escapesOnlyWhatHeadersLose() {
    Metadata metadata =
        new Metadata(
            new ContentType(bytes("a/b"), bytes("x y")),
            bytes("\n"),
            List.of(link("b", "k/1", "my tag"), link("", "k", "t")),
            List.of(pair("X-Riak-Meta-aB", "1"), pair("color", "red")),
            List.of(entry("A_bin", "x"), entry("a_bin", "y, z"), entry("a_bin", "y,z")));
    Value value = metadata.toValue(Blob.EMPTY);
    assertThat(value.contentType()).isEqualTo("a/b");
    assertThat(value.attributes())
        .containsExactly(
            new Attribute("Escaped-Type", "a%2Fb/x+y"),
            new Attribute("Escaped-Encoding", "%0A"),
            new Attribute("X-Riak-Meta-aB", "1"),
            new Attribute("Escaped-Meta", "color/red"),
            new Attribute("Escaped-Index", "a_bin/y%2C+z"),
            new Attribute("x-riak-index-a_bin", "x, y,z"),
            new Attribute("Link", "</buckets/b/keys/k%2F1>; riaktag=\"my+tag\""),
            new Attribute("Escaped-Link", "/k/t"));
  }

  @Example
  void splitsCharsetFromOtherParameters() {
    assertThat(ContentType.of("a/b;x=\"1; charset=no\" ;CharSet=\"utf-8\"; y=2"))
        .isEqualTo(new ContentType(bytes("a/b;x=\"1; charset=no\"; y=2"), bytes("utf-8")));
  }

  @Example
  void namesCharsetOnceWhenBothFieldsHaveIt() {
    assertThat(new ContentType(bytes("a/b; charset=x"), bytes("x")).header())
        .isEqualTo("a/b; charset=x");
  }

  @Provide
  Arbitrary<Metadata> metadata() {
    Arbitrary<IndexEntry> binary =
        Combinators.combine(text(), text()).as((name, term) -> entry(name + "_bin", term));
    Arbitrary<IndexEntry> integer =
        Combinators.combine(text(), Arbitraries.bigIntegers())
            .as((name, term) -> entry(name + "_int", term.toString()));
    return Combinators.combine(
            Combinators.combine(text(), text()).as((a, b) -> new ContentType(bytes(a), bytes(b))),
            text().map(MetadataProperties::bytes),
            Combinators.combine(text(), text(), text())
                .as(MetadataProperties::link)
                .list()
                .ofMaxSize(3),
            Combinators.combine(text(), text()).as(MetadataProperties::pair).list().ofMaxSize(4),
            Arbitraries.oneOf(binary, integer).list().ofMaxSize(8))
        .as(Metadata::new);
  }

  /** Each char is one byte. */
  private static Arbitrary<String> text() {
    Arbitrary<String> syntax =
        Arbitraries.of(
            "a",
            "a",
            "X-Riak-Meta-",
            "x-riak-meta-",
            "; charset=",
            ",",
            ", ",
            " ",
            "\t",
            "\r\n",
            "\"",
            "%41",
            "+",
            "/",
            ">",
            "\u00ef\u00bf\u00a5");
    Arbitrary<String> anyByte = Arbitraries.chars().range('\0', '\u00ff').map(String::valueOf);
    return Arbitraries.oneOf(syntax, syntax, anyByte)
        .list()
        .ofMaxSize(3)
        .map(pieces -> String.join("", pieces));
  }

  private static Metadata.Link link(String bucket, String key, String tag) {
    return new Metadata.Link(bytes(bucket), bytes(key), bytes(tag));
  }

  private static Metadata.Pair pair(String name, String value) {
    return new Metadata.Pair(bytes(name), bytes(value));
  }

  private static IndexEntry entry(String index, String term) {
    return IndexEntry.of(bytes(index), bytes(term));
  }

  private static Blob bytes(String text) {
    return Blob.wrap(text.getBytes(ISO_8859_1));
  }
}
