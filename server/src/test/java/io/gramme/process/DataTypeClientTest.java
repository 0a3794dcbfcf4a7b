package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.client.BucketName;
import io.gramme.client.GrammeClient;
import io.gramme.client.MapFields;
import io.gramme.client.RemoteCounter;
import io.gramme.client.RemoteMap;
import io.gramme.client.RemoteSet;
import io.gramme.client.RemoteSketch;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Convergent data types with the Java client and a complete node. */
class DataTypeClientTest {

  @TempDir static Path directory;

  private static WholeNode node;
  private static GrammeClient client;

  @BeforeAll
  static void start() throws Exception {
    node = WholeNode.start(directory, "");
    client = GrammeClient.connect(node.address());
    for (String type : new String[] {"counter", "set", "map", "hll"}) {
      String properties = "{\"props\":{\"n_val\":1,\"datatype\":\"" + type + "\"}}";
      assertThat(node.post("/types/" + type + "s", properties).statusCode()).isEqualTo(204);
    }
  }

  @AfterAll
  static void stop() throws Exception {
    client.close();
    node.stop();
  }

  private static BucketName bucket(String type) {
    return BucketName.of("b").inType(type);
  }

  @Test
  void countsIncrements() {
    RemoteCounter visits = client.counter(bucket("counters"), "a b/ä");
    assertThat(visits.value()).isZero();
    visits.increment(5);
    visits.increment(-2);
    assertThat(visits.value()).isEqualTo(3);
  }

  @Test
  void removesOnlyWhatWasRead() {
    RemoteSet tags = client.set(bucket("sets"), "post-1");
    tags.add("news", "sport");
    RemoteSet.Elements read = tags.read();
    tags.remove(read, "sport");
    tags.add("sport");
    tags.remove(read, "sport");
    assertThat(tags.read().values()).containsExactly("news", "sport");
  }

  @Test
  void changesSeveralFieldsAtOnce() {
    RemoteMap ann = client.map(bucket("maps"), "ann");
    ann.update(change ->
        change
            .counter("visits")
            .increment(1)
            .register("name")
            .assign("Ann")
            .set("tags")
            .add("new", "old")
            .flag("paid")
            .enable()
            .map("home", home -> home.register("city").assign("Oslo")));
    MapFields read = ann.read();
    assertThat(read.counter("visits")).isEqualTo(1);
    assertThat(read.register("name")).hasValue("Ann");
    assertThat(read.set("tags")).containsExactly("new", "old");
    assertThat(read.flag("paid")).isTrue();
    assertThat(read.map("home").register("city")).hasValue("Oslo");
    ann.update(read, change -> change.set("tags").remove("old").remove("home_map"));
    assertThat(ann.read().names())
        .containsExactly("name_register", "paid_flag", "tags_set", "visits_counter");
    assertThat(ann.read().set("tags")).containsExactly("new");
  }

  @Test
  void estimatesDistinctTexts() {
    RemoteSketch visitors = client.sketch(bucket("hlls"), "today");
    visitors.add("ann", "bob", "ann");
    assertThat(visitors.estimate()).isEqualTo(2);
  }
}
