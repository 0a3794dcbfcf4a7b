package io.gramme.http.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.gramme.core.model.Blob;
import java.lang.management.ManagementFactory;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** JSON has single quotes here. */
@Tag("cluster")
class BatchBodyTest {
  private static final int MAX_VALUE_BYTES = 1 << 20;
  private static final String LONGEST = "x".repeat(BatchResource.MAX_BODY_BYTES - 100);

  /** The padding moves each token across the end of the parser's buffer. */
  @ParameterizedTest
  @ValueSource(strings = {"{'é€😀': [1.10]}", "'😀\\n'", "-12.50e1", "0", "true", "null", "[]"})
  void keepsBytesOfValueAtEachPosition(String value) {
    for (int padding = 3_850; padding < 4_010; padding++) {
      String write =
          "{'key':'%s'," + " ".repeat(padding) + "'value_encoding':'json','value':" + value + "}";
      BatchBody batch = read(bodyOf(write.formatted("é€😀") + "," + write.formatted("b")));

      for (int place = 0; place < 2; place++)
        assertThat(batch.write(place).value()).contains(json(value));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"'%s'", "['%s']"})
  void copiesNoValueFarAboveLimit(String value) {
    Blob body = bodyOf("{'value':" + value.formatted(LONGEST) + ",'key':'a'}");

    assertThat(allocatedBy(() -> assertThat(read(body).write(0).isTooLarge()).isTrue()))
        .isLessThan(MAX_VALUE_BYTES);
  }

  @ParameterizedTest
  @ValueSource(strings = {"'key':'%s'", "'key':'a','metadata':{'a':'%s'}", "'%s':1"})
  void rejectsLongFieldWithinMemoryOfBody(String field) {
    Blob body = bodyOf("{'value':1," + field.formatted(LONGEST) + "}");

    assertThat(
            allocatedBy(() ->
                assertThatThrownBy(() -> read(body)).isInstanceOf(InvalidBatchException.class)))
        .isLessThan(body.size());
  }

  @ParameterizedTest
  @ValueSource(ints = {MAX_VALUE_BYTES, MAX_VALUE_BYTES + 1})
  void appliesLimitToDecodedBytes(int bytes) {
    BatchBody batch =
        read(
            bodyOf(
                "{'key':'a','value':'%s'},{'key':'b','value':'%s','value_encoding':'base64'}"
                    .formatted(
                        "\\u0000".repeat(bytes),
                        Base64.getEncoder().encodeToString(new byte[bytes]))));

    for (int place = 0; place < 2; place++)
      assertThat(batch.write(place).isTooLarge()).isEqualTo(bytes > MAX_VALUE_BYTES);
  }

  @Test
  void rejectsLongListOfTerms() {
    Blob body =
        bodyOf("{'key':'a','value':1,'indexes':{'n_int':[" + "1,".repeat(100_000) + "{}]}}");

    assertThatThrownBy(() -> read(body))
        .hasMessageContaining("the fields beside a value have at most");
  }

  /** Counts the second run, because the first one loads classes. */
  private static long allocatedBy(Runnable work) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    work.run();
    long before = threads.getCurrentThreadAllocatedBytes();
    work.run();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  private static BatchBody read(Blob body) {
    return new BatchBody(body, false, MAX_VALUE_BYTES, write -> Optional.empty());
  }

  private static Blob bodyOf(String writes) {
    return json("{'write':[" + writes + "]}");
  }

  private static Blob json(String text) {
    return Blob.utf8(text.replace('\'', '"'));
  }
}
