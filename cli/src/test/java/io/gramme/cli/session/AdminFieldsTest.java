package io.gramme.cli.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminFieldsTest {

  @ParameterizedTest
  @CsvSource({
    "targets, homes",
    "partitions_pending_repair, owed_partitions",
    "partitions_unverified, partitions_in_doubt",
    "reason, why",
    "partitions_after, partitions_then",
    "ideal_after, ideal_then",
    "bytes_total, bytes_of",
    "writes_paused_micros, paused_micros",
    "repair_pending, owes_repair"
  })
  void readsCurrentNameBeforeDeprecatedName(String name, String deprecated) {
    ObjectNode document = NodeSession.document(deprecated, "old");
    assertThat(AdminFields.read(document, name).asText()).isEqualTo("old");
    assertThat(AdminFields.read(document.put(name, "new"), name).asText()).isEqualTo("new");
  }

  @Test
  void returnsMissingNodeWhenBothNamesAreAbsent() {
    assertThat(AdminFields.read(NodeSession.document(), "targets").isMissingNode()).isTrue();
    assertThat(AdminFields.read(NodeSession.document(), "epoch").isMissingNode()).isTrue();
  }
}
