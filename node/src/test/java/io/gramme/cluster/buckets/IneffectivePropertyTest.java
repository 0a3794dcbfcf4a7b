package io.gramme.cluster.buckets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.gramme.cluster.buckets.BucketCatalog.Entry;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class IneffectivePropertyTest {

  private static List<String> names(Map<String, Object> values, BucketProperties before) {
    return IneffectiveProperty.among(values, before.with(values)).stream()
        .map(IneffectiveProperty::name)
        .toList();
  }

  private static List<String> names(Map<String, Object> values) {
    return names(values, BucketProperties.DEFAULT_TYPE);
  }

  @ParameterizedTest
  @CsvSource({
    "nval, n_val",
    "N_VAL, n_val",
    "'n_val ', n_val",
    "n_vla, n_val",
    "n_value, n_val",
    "replicas, n_val",
    "allow_multi, allow_mult",
    "allowMultiple, allow_mult",
    "last-write-win, last_write_wins",
    "not_found_ok, notfound_ok",
    "W, w",
    "data_type, datatype",
    "datatpye, datatype",
    "type, datatype",
    "expires_in, gramme_expires_in",
    "expires, gramme_expires_in",
    "ttl, gramme_expires_in",
    "durability, gramme_durability",
    "grame_strict_quorum, gramme_strict_quorum"
  })
  void namesTheNearestPropertyOfAMisspeltOne(String typed, String real) {
    assertThat(IneffectiveProperty.among(Map.of(typed, 1), BucketProperties.DEFAULT_TYPE))
        .extracting(IneffectiveProperty::sentence)
        .containsExactly(typed + " has no effect; the nearest property is " + real);
  }

  @ParameterizedTest
  @ValueSource(strings = {"owner", "team", "x", "", "description"})
  void suggestsNothingForANameOfTheClient(String name) {
    assertThat(names(Map.of(name, 1))).containsExactly(name);
    assertThat(new IneffectiveProperty(name).nearest()).isEmpty();
  }

  @Test
  void namesFeaturesOfRiakThatAskForAnEffect() {
    List<Object> hooks = List.of(Map.of("mod", "audit", "fun", "check"));
    Map<String, Object> values =
        Map.ofEntries(
            entry("precommit", hooks),
            entry("postcommit", hooks),
            entry("consistent", true),
            entry("write_once", true),
            entry("search", true),
            entry("search_index", "articles"),
            entry("backend", "memory"),
            entry("big_vclock", 10),
            entry("rw", "all"),
            entry("chash_keyfun", Map.of("mod", "mine", "fun", "hash")));
    assertThat(IneffectiveProperty.among(values, BucketProperties.DEFAULT_TYPE.with(values)))
        .hasSameSizeAs(values.keySet())
        .allSatisfy(each -> assertThat(each.sentence()).doesNotContain("similar name"));
  }

  @Test
  void acceptsTheDefaultsThatClientsSendBack() {
    assertThat(names(BucketProperties.DEFAULT_TYPE.asMap())).isEmpty();
    Map<String, Object> ofRiak = new HashMap<>(BucketProperties.NEW_TYPE.asMap());
    ofRiak.putAll(Map.of("active", true, "claimant", "riak@h1", "consistent", false));
    ofRiak.putAll(Map.of("search", false, "search_index", "_dont_index_", "hll_precision", 14));
    assertThat(names(ofRiak)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"COUNTER", "SET", "GSET", "MAP", "HLL"})
  void acceptsThePropertiesOfATypeWithADataType(DataType type) {
    BucketProperties properties = BucketProperties.newType(type);
    assertThat(names(properties.asMap(), properties)).isEmpty();
  }

  @Test
  void namesRealPropertiesThatOthersOverride() {
    assertThat(names(Map.of("allow_mult", true, "last_write_wins", true)))
        .containsExactly("allow_mult");
    assertThat(names(Map.of("last_write_wins", true), BucketProperties.NEW_TYPE)).isEmpty();
    assertThat(names(Map.of("hll_precision", 10), BucketProperties.newType(DataType.SET)))
        .containsExactly("hll_precision");
    assertThat(names(Map.of("datatype", "set"))).containsExactly("datatype");
  }

  @Test
  void keepsTheSentenceShortAndOnOneLine() {
    assertThat(new IneffectiveProperty("a\n".repeat(500)).sentence())
        .hasSizeLessThan(150)
        .doesNotContain("\n");
  }

  @Test
  void listsTheTypesAndBucketsOfACatalogThatHaveSome() {
    Scope type = Scope.ofType("carts");
    Scope bucket = Scope.of(Bucket.of("notes"));
    BucketCatalog catalog =
        BucketCatalog.EMPTY
            .with(bucket, set(Map.of("nval", 5, "w", 3)))
            .with(type, set(Map.of("data_type", "set")))
            .with(new Scope("carts", Blob.utf8("ann")), set(Map.of("n_val", 5)));
    assertThat(IneffectiveProperty.in(catalog))
        .containsExactly(
            entry(type, List.of(new IneffectiveProperty("data_type"))),
            entry(bucket, List.of(new IneffectiveProperty("nval"))));
  }

  private static Entry set(Map<String, Object> values) {
    return new Entry(HybridTime.ZERO.next(), "ann", values);
  }
}
