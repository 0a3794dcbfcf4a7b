package io.gramme.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentsTest {

  record Disk(long freeBytes, List<String> errors) {
    public boolean isLow() {
      return freeBytes == 0;
    }
  }

  record Sample(
      String zone,
      boolean isPaused,
      int byNVal,
      Disk disk,
      Optional<Disk> spare,
      @JsonInclude(JsonInclude.Include.ALWAYS) Optional<Long> etaSeconds,
      Map<String, Disk> others) {}

  private static final Disk NO_DISK = new Disk(0, List.of());
  private static final Sample EMPTY =
      new Sample("", false, 0, NO_DISK, Optional.empty(), Optional.empty(), Map.of());

  private static JsonNode json(String text) {
    return Documents.parse(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8)).orElseThrow();
  }

  @Test
  void writesOnlyComponentsInTheOrderOfTheirNames() {
    assertThat(Documents.tree(EMPTY).toString().replace('"', '\''))
        .isEqualTo(
            "{'by_n_val':0,'disk':{'errors':[],'free_bytes':0},'eta_seconds':null,'others':{},"
                + "'paused':false,'zone':''}");
  }

  @Test
  void readsWhatItWrites() {
    Disk disk = new Disk(7, List.of("slow"));
    Sample full =
        new Sample("east", true, 3, disk, Optional.of(disk), Optional.of(9L), Map.of("bob", disk));
    assertThat(Documents.read(Documents.tree(full), Sample.class)).isEqualTo(full);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{'later':{'field':[1]}}",
        "{'zone':null,'paused':null,'disk':null,'spare':null,'eta_seconds':null,'others':null}"
      })
  void readsMissingFieldsAsEmptyAndIgnoresUnknownOnes(String text) {
    assertThat(Documents.read(json(text), Sample.class)).isEqualTo(EMPTY);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'zone':7}",
        "{'paused':'true'}",
        "{'by_n_val':'3'}",
        "{'by_n_val':1.5}",
        "{'by_n_val':12345678901}",
        "{'disk':[]}",
        "{'others':[]}"
      })
  void rejectsFieldOfAnotherType(String text) {
    assertThat(Documents.tryRead(json(text), Sample.class)).isEmpty();
  }

  @Test
  void namesInvalidFieldWithoutItsValue() {
    assertThatThrownBy(() -> Documents.read(json("{'disk':{'free_bytes':'much'}}"), Sample.class))
        .hasMessage(
            "the JSON is not the expected document: the field \"disk.free_bytes\" is invalid");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "[]", "{} {}", "<html>"})
  void parsesOnlyOneObject(String text) {
    assertThat(Documents.parse(text.getBytes(StandardCharsets.UTF_8))).isEmpty();
  }

  @Test
  void parsesNoDeeplyNestedObject() {
    String deep = "{\"a\":".repeat(40) + "1" + "}".repeat(40);
    assertThat(Documents.parse(deep.getBytes(StandardCharsets.UTF_8))).isEmpty();
  }

  @Test
  void readsFlatGroupsOfFields() {
    NodeSelf self = Documents.read(json("{'id':'ann','cluster_size':3}"), NodeSelf.class);
    assertThat(self.identity()).isEqualTo(new NodeIdentity("ann", 0, "", "", "", 0));
    assertThat(self.cluster().clusterSize()).contains(3);
    assertThat(self.cluster().clusterGone()).isEmpty();
    assertThat(self.ringEpoch()).isEmpty();
    assertThat(self.tls()).isEmpty();
    assertThat(Documents.read(Documents.tree(self), NodeSelf.class)).isEqualTo(self);
  }
}
