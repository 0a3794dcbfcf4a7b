package io.gramme.core.patch;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Value;
import io.gramme.core.patch.PatchResult.Status;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PatchTest {

  private static final long NOW = 1_000_000;
  private static final Patch.Renewal KEEP = new Patch.Renewal(Lifetime.ENDLESS);
  private static final Patch.Renewal RENEW = new Patch.Renewal(new Lifetime(100));

  /** The first rows are from appendix A of RFC 7396. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"a":"b"}           | {"a":"c"}                | {"a":"c"}
          {"a":"b","b":"c"}   | {"a":null}               | {"b":"c"}
          {"a":["b"]}         | {"a":"c"}                | {"a":"c"}
          {"a":{"b":"c"}}     | {"a":{"b":"d","c":null}} | {"a":{"b":"d"}}
          {"a":[{"b":"c"}]}   | {"a":[1]}                | {"a":[1]}
          {"a":"b"}           | ["c"]                    | ["c"]
          {"a":"foo"}         | null                     | null
          {"e":null}          | {"a":1}                  | {"e":null,"a":1}
          [1,2]               | {"a":"b","c":null}       | {"a":"b"}
          {}                  | {"a":{"bb":{"c":null}}}  | {"a":{"bb":{}}}
          {"a":-0.0,"b":1e2}  | {"c":0.00000010}         | {"a":-0.0,"b":1e2,"c":0.00000010}
          { "a" : true , "b" : [ null ] , "c":"\\"}" } | {"ä":1E999999999999} | {"a":true,"b":[ null ],"c":"\\"}","ä":1E999999999999}
          7                   | 123456789012345678901234 | 123456789012345678901234
          """)
  void mergesAndKeepsTheTextOfNumbers(String value, String patch, String result) {
    assertThat(apply(merge(patch, KEEP), Value.text(value)).value()).contains(Value.text(result));
  }

  @Test
  void keepsLongTextsOutsideOfTheBasicPlane() {
    String text = "\"x" + "😀".repeat(9_000) + "\"";
    assertThat(apply(merge("{\"b\":1}", KEEP), Value.text("{\"a\":" + text + "}")).value())
        .contains(Value.text("{\"a\":" + text + ",\"b\":1}"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "{",
        "{}{}",
        "{} x",
        "[1,]",
        "01",
        "NaN",
        "{\"a\":1,\"a\":2}",
        "[\"\\x\"]",
        "{'a':1}"
      })
  void rejectsValueThatIsNoJson(String text) {
    assertThat(apply(merge("{}", KEEP), Value.text(text)).status()).isEqualTo(Status.NOT_JSON);
  }

  @Test
  void limitsDepthSizeAndEncodingOfJson() {
    assertThat(JsonDocument.parse(Blob.utf8("[".repeat(64) + "]".repeat(64)))).isPresent();
    assertThat(JsonDocument.parse(Blob.utf8("[".repeat(65) + "]".repeat(65)))).isEmpty();
    assertThat(JsonDocument.parse(Blob.wrap(new byte[] {'"', (byte) 0xFF, '"'}))).isEmpty();
    var small = new Patch.Merge(Blob.utf8("{\"b\":2}"), KEEP, 12);
    assertThat(apply(small, Value.text("{\"a\":1}")).status()).isEqualTo(Status.TOO_LARGE);
    var zipped =
        new Value(
            "application/json",
            List.of(new Value.Attribute(Attributes.ENCODING, "gzip")),
            Blob.utf8("{}"));
    assertThat(apply(small, zipped).status()).isEqualTo(Status.NOT_JSON);
  }

  @ParameterizedTest
  @CsvSource({"89999, 100000", "90000, 100000", "90001, 90001", "200000, 200000"})
  void renewsOnlyByAtLeastATenth(long leftMillis, long expectedMillis) {
    assertThat(apply(RENEW, expiring("a", leftMillis)).value())
        .contains(expiring("a", expectedMillis));
  }

  @Test
  void renewalNeitherCreatesValueNorGivesOneAnExpiry() {
    assertThat(apply(RENEW, Value.text("a")).value()).contains(Value.text("a"));
    assertThat(RENEW.applyTo(Optional.empty(), ChangeTime.at(NOW)).status())
        .isEqualTo(Status.NO_VALUE);
  }

  @Test
  void mergeThatWritesRenewsFullyButNeverShortens() {
    assertThat(apply(merge("2", RENEW), expiring("1", 99_000)).value())
        .contains(expiring("2", 100_000));
    assertThat(apply(merge("2", RENEW), expiring("1", 200_000)).value())
        .contains(expiring("2", 200_000));
    assertThat(apply(merge("2", KEEP), expiring("1", 5)).value()).contains(expiring("2", 5));
  }

  @Test
  void incrementTakesItsLifetimeOnlyWhenItCreates() {
    var increment = new Patch.Increment(-3, new Lifetime(100));
    assertThat(increment.applyTo(Optional.empty(), ChangeTime.at(NOW)).value())
        .contains(expiring("-3", 100_000));
    assertThat(apply(increment, expiring("10\n", 5)).value()).contains(expiring("7", 5));
  }

  @ParameterizedTest
  @CsvSource({
    "9223372036854775807, OVERFLOW",
    "9223372036854775808, NOT_INTEGER",
    "1.0, NOT_INTEGER",
    "٣, NOT_INTEGER",
    "'', NOT_INTEGER"
  })
  void rejectsIncrementOfOtherValues(String text, Status status) {
    assertThat(apply(new Patch.Increment(1, Lifetime.ENDLESS), Value.text(text)).status())
        .isEqualTo(status);
  }

  private static Patch merge(String document, Patch.Renewal renewal) {
    return new Patch.Merge(Blob.utf8(document), renewal, Patch.Merge.MAX_BYTES);
  }

  private static Value expiring(String text, long leftMillis) {
    return Value.text(text).expiring(new Expiry.At(NOW + leftMillis));
  }

  /** Goes through the bytes of the change and of its reply. */
  private static PatchResult apply(Patch patch, Value value) {
    ChangeKind.Result result =
        new PatchKind()
            .apply(PatchKind.encode(patch, true), Optional.of(value), ChangeTime.at(NOW));
    PatchResult reply = PatchResult.decode(result.reply());
    assertThat(result.value()).contains(reply.value().orElse(value));
    return reply;
  }
}
