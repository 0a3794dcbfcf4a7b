package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.gramme.client.Bucket;
import io.gramme.client.BucketName;
import io.gramme.client.ClientSettings;
import io.gramme.client.Codec;
import io.gramme.client.GrammeClient;
import io.gramme.client.Name;
import io.gramme.client.Options;
import io.gramme.client.Query;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Batches, declared indexes, counts and {@code empty} work while one member of five is down. */
@Tag("ring")
class RecordsOnFiveNodesTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.FIVE;

  private static final Query OSLO = Query.exact("city_bin", "Oslo");
  private static final List<String> KEYS =
      IntStream.range(100, 400).mapToObj(i -> "p" + i).toList();

  record Person(String city) {}

  private final StoreClient first = JVMS.node(1).client();
  private final Operator operator = new Operator(JVMS.node(1));

  @AutoClose
  private final GrammeClient client = GrammeClient.connect(ClientSettings.of(first.address()));

  @Test
  void findsAndDeletesRecordsWithoutOneMember() {
    assertThat(first.putProperties("only-once", "{\"n_val\":1}").status()).isEqualTo(204);
    Bucket<Person> people = bucket("residents", 2);
    Bucket<Person> single = bucket("only-once", 1);
    people.putAll(living("Rome", KEYS));
    single.putAll(living("Oslo", KEYS));
    JVMS.node(5).kill();
    JVMS.awaitNoticed(JVMS.node(1), 4);

    List<String> moved = KEYS.subList(0, 250);
    people.putAll(living("Oslo", moved), people.getAll(moved));
    assertThat(people.declareIndex("city_bin", "/city", Duration.ofMinutes(2))).isTrue();
    for (String bucket : List.of("residents", "only-once"))
      assertThat(operator.run("index", "add", bucket, "city_bin", "/city"))
          .contains("is built", "return: n5.");
    assertThat(people.queryValues(OSLO))
        .allMatch(it -> it.found().siblings().equals(List.of(new Person("Oslo"))))
        .map(it -> it.key().text())
        .isEqualTo(moved);
    assertThat(count("only-once", "").status()).isEqualTo(503);
    assertThat(people.declareIndex("city_text", "/city", Duration.ofMinutes(2))).isTrue();
    assertThat(people.queryValues(Query.exact("city_text", "OSLO").descending()))
        .map(it -> it.key().text())
        .isEqualTo(Lists.reverse(moved));
    assertThat(people.removeIndex("city_text")).isTrue();
    people.deleteAll(moved.subList(0, 10));
    assertThat(operator.run("empty", "residents", "--prefix", "p2", "--yes"))
        .startsWith("Deleted 100 keys");
    assertThat(people.count(OSLO)).isEqualTo(140);
    client
        .bucket("residents", Codec.text())
        .with(Options.DEFAULTS.pw(2).repeatingBlindWrites())
        .put("p999", "no person");
    assertThat(people.deleteMatching(Query.keys(Name.of("p350"), Name.of("q")))).isEqualTo(51);
    assertThat(people.count(Query.allKeys())).isEqualTo(140);

    JVMS.startAll();
    assertThat(StoreClient.retrying(() -> count("residents", "&r=3")).body())
        .isEqualTo("{\"count\":140}");
    assertThat(StoreClient.retrying(() -> count("only-once", "")).body())
        .isEqualTo("{\"count\":300}");
    assertThat(people.removeIndex("city_bin")).isTrue();
    assertThat(people.declaredIndexes()).isEmpty();
    // A ring refuses to replace a dead member while some keys have only one replica.
    assertThat(operator.run("empty", "only-once", "--yes", "--reset-properties"))
        .startsWith("Deleted 300 keys");
  }

  private NodeResponse count(String bucket, String parameters) {
    return first.send(
        first.request("/buckets/" + bucket + "/index/city_bin/Oslo?count=true" + parameters));
  }

  private Bucket<Person> bucket(String name, int primaries) {
    return client
        .bucket(BucketName.of(name), Codec.json(Person.class))
        .with(Options.DEFAULTS.pw(primaries).pr(primaries).repeatingBlindWrites());
  }

  private static Map<String, Person> living(String city, List<String> keys) {
    return keys.stream().collect(Collectors.toMap(key -> key, key -> new Person(city)));
  }
}
