package io.gramme.cli.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import io.gramme.documents.ErrorReason;
import io.gramme.documents.StagedList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleasedSentencesTest {

  @ParameterizedTest
  @CsvSource({
    "404, not found, NOT_FOUND",
    "404, no such resource, UNKNOWN_ROUTE",
    "412, If-None-Match does not hold, EXISTS",
    "503, not ready: starting, NOT_READY"
  })
  void readsSentenceOnlyWithoutReason(int status, String sentence, ErrorReason reason) {
    assertThat(CommandRunner.response(status, sentence).reason()).isEqualTo(reason);
    assertThat(CommandRunner.response(status, "non", "x-gramme-reason", reason.text()).reason())
        .isEqualTo(reason);
    assertThat(CommandRunner.response(status, sentence, "x-gramme-reason", "later").reason())
        .isEqualTo(ErrorReason.OTHER);
  }

  @ParameterizedTest
  @CsvSource({
    "'', n4 joins, join",
    "'', n4 leaves, leave",
    "join, n4 arrive, join",
    "zone, n4 joins, zone"
  })
  void readsTextOfChangeOnlyWithoutKind(String sent, String text, String kind) {
    assertThat(ReleasedSentences.kindOf(new StagedList.Change("n4", sent, text, "n1", 0)))
        .isEqualTo(kind);
  }
}
