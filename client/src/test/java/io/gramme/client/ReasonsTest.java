package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.client.FakeNode.Answer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The client decides by the reason of an error, whatever its sentence says. */
class ReasonsTest {

  private static final String MATCH =
      "{'key':'%s','term':'a','status':200,'context':'AQ==','siblings':[{'content_type':'text/plain','value_encoding':'text','value':'a'}]}";

  @AutoClose private final FakeNode node = FakeNode.start();
  @AutoClose private final GrammeClient client = node.connect();
  private final Bucket<String> bucket = client.bucket("b", Codec.text());

  private static Answer error(int status, String reason, String sentence) {
    return Answer.of(status, sentence).with("X-Gramme-Reason", reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"overloaded", "disk_error", "not_ready"})
  void repeatsBlindWriteThatHasHadNoEffect(String reason) {
    node.answering(error(503, reason, "request timed out"), FakeNode.DONE);
    bucket.put("k", "tea");
    assertThat(node.asked).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"no_quorum", "other", "of_a_later_version"})
  void doesNotRepeatBlindWriteThatMayHaveHadEffect(String reason) {
    node.answering(error(503, reason, "overloaded: try again"), FakeNode.DONE);
    assertThatThrownBy(() -> bucket.put("k", "tea")).isInstanceOf(UnavailableException.class);
    assertThat(node.asked).hasSize(1);
  }

  @Test
  void readsNoSentenceOfErrorWithoutReason() {
    node.answering(Answer.of(404, "not found\n"));
    assertThatThrownBy(() -> bucket.get("k")).isInstanceOf(RefusedRequestException.class);
  }

  @Test
  void distinguishesMissingKeyFromMissingType() {
    node.answering(error(404, "not_found", "introuvable"), error(404, "unknown_type", "not found"));
    assertThat(bucket.get("k").isEmpty()).isTrue();
    assertThatThrownBy(() -> bucket.get("k")).isInstanceOf(RefusedRequestException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "409, too_many_siblings, TooManySiblingsException",
    "409, wrong_data_type, RefusedRequestException",
    "409, needs_upgrade, UnsupportedRequestException",
    "403, permission_denied, MissingPermissionException"
  })
  void throwsExceptionOfReason(int status, String reason, String exception) {
    node.answering(error(status, reason, "non"));
    assertThatThrownBy(() -> bucket.put("k", "tea"))
        .matches(it -> it.getClass().getSimpleName().equals(exception));
  }

  @Test
  void deleteMatchingSendsConditionsAndLeavesKeyThatHasChanged() {
    node.answering(
        json("{'results':[" + MATCH.formatted("ann") + "," + MATCH.formatted("bob") + "]}"),
        json("{'results':[{'status':412,'reason':'changed','error':'non'},{'status':204}]}"));

    assertThat(bucket.deleteMatching(Query.exact("t_bin", "a"))).isEqualTo(1);
    assertThat(node.asked.get(1).body()).contains("\"if_not_modified\":\"AQ==\"");
  }

  @Test
  void deleteMatchingChecksConditionsAtPrimariesAndKeepsROfBucket() {
    assertThat(batchOfDeleteMatching(Options.DEFAULTS)).endsWith("?encoded=true&pr=quorum");
    assertThat(batchOfDeleteMatching(Options.DEFAULTS.r(3))).endsWith("&pr=3&r=3");
    assertThat(batchOfDeleteMatching(Options.DEFAULTS.pr(3))).endsWith("&pr=3&r=quorum");
    assertThat(batchOfDeleteMatching(Options.DEFAULTS.pr(0))).endsWith("&pr=0&r=quorum");
  }

  private String batchOfDeleteMatching(Options options) {
    node.answering(
        json("{'results':[" + MATCH.formatted("ann") + "]}"), json("{'results':[{'status':204}]}"));
    bucket.with(options).deleteMatching(Query.exact("t_bin", "a"));
    return node.asked.get(node.asked.size() - 1).path();
  }

  private static Answer json(String text) {
    return Answer.of(200, text.replace('\'', '"'));
  }
}
