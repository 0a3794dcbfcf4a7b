package io.gramme.simulation.values;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Value;
import io.gramme.simulation.RandomSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The integer index of simulated values. The checks read its terms without the product's code. */
final class Tags {

  private static final String NAME = "tag_int";
  private static final IndexName INDEX = IndexName.of(NAME);
  private static final String SEPARATOR = ", ";

  private static final List<String> FIELDS = List.of("/a", "/b");

  private Tags() {}

  /** A value with one entry for each term. */
  static Value tagged(Value value, List<Integer> terms) {
    if (terms.isEmpty()) return value;
    String text = terms.stream().map(String::valueOf).collect(Collectors.joining(SEPARATOR));
    var attribute = new Value.Attribute(Attributes.INDEX + NAME, text);
    return new Value(value.contentType(), List.of(attribute), value.data(), value.expiry());
  }

  /** A JSON value with terms in each of the {@link #FIELDS}. */
  static Value record(String text, RandomSource random) {
    return Value.text(
        "{\"text\":\"%s\",\"a\":%s,\"b\":%s}"
            .formatted(text, Question.anyTerms(random), Question.anyTerms(random)));
  }

  /** The property that declares the index on a field, or removes it. */
  static Map<String, String> anyDeclaration(RandomSource random) {
    return random.chance(200) ? Map.of() : Map.of(NAME, random.any(FIELDS));
  }

  /** The declaration of this index, or none. */
  static FieldIndexes declaredIn(BucketProperties bucket) {
    return bucket.indexes().only(INDEX);
  }

  /** The terms of the entries and of the declared field, each once. */
  static List<Integer> of(Value value, FieldIndexes declared) {
    if (declared.isEmpty()) return of(value);
    String field = declared.fields().get(INDEX).toString().substring(1);
    String list = value.data().text().replaceAll(".*\"" + field + "\":\\[(.*?)].*", "$1");
    Stream<Integer> derived =
        Arrays.stream(list.split(SEPARATOR)).filter(it -> !it.isEmpty()).map(Integer::valueOf);
    return Stream.concat(of(value).stream(), derived).distinct().toList();
  }

  private static List<Integer> of(Value value) {
    return value.attributes().stream()
        .flatMap(attribute -> Arrays.stream(attribute.text().split(SEPARATOR)))
        .map(Integer::valueOf)
        .toList();
  }

  /** The term of a result, as a client receives it. */
  static int of(TermEntry result) {
    return Integer.parseInt(INDEX.text(result.term()).text());
  }

  static TermRange between(int from, int to) {
    return new TermRange(INDEX, term(from), term(to));
  }

  private static Term term(int number) {
    return INDEX.term(Blob.utf8(String.valueOf(number))).orElseThrow();
  }
}
