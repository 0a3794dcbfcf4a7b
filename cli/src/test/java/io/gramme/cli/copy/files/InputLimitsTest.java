package io.gramme.cli.copy.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.cli.copy.input.InputLimits;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class InputLimitsTest {

  /** Permits rows of 300,000 characters, records of 800,000, and 15,000 parts. */
  private static final InputLimits SMALL = new InputLimits(9_600_000);

  private static final String[] ROWS = {"--bucket b", "--key id", "--index a"};
  private static final String KEY = "{'bucket':'b','key':'k','siblings':[{'value':1}]}\n";

  private static List<String> read(String text, String... options) {
    return ReadFile.of(SMALL, text.replace('\'', '"').getBytes(UTF_8), options).shown();
  }

  private static String numbered(int count, String form) {
    return IntStream.range(0, count).mapToObj(form::formatted).collect(Collectors.joining(","));
  }

  private static Arguments excess(String cause, String text) {
    return Arguments.argumentSet(cause, cause, text);
  }

  static Stream<Arguments> cells() {
    return Stream.of(
        excess("300000 characters", "x".repeat(300_000)),
        excess("300000 characters", "'" + "x,''".repeat(250_000) + "'"),
        excess("300000 characters", "\1".repeat(50_000)),
        excess("100000 cells", ",".repeat(99_999)));
  }

  @ParameterizedTest
  @MethodSource("cells")
  void rejectsLargeRowOfTableAndContinues(String cause, String cell) {
    assertThat(read("id,a\r\n1," + cell + "\r\n2,y\r\n3\r\n", ROWS))
        .satisfiesExactly(
            row -> assertThat(row).startsWith("line 2: ").contains(cause),
            row -> assertThat(row).startsWith("2 {"),
            row -> assertThat(row).startsWith("line 4: "));
  }

  @Test
  void stopsAtLargeRowWhoseLinesCanBeOtherRows() {
    assertThatThrownBy(() -> read("id,a\n1,x\n2,'y\n" + "3,z\n".repeat(80_000), ROWS))
        .hasMessageContainingAll("line 3:", "300000 characters", "--quotes off");
  }

  static Stream<Arguments> values() {
    return Stream.of(
        excess("300000 characters", "'" + "x".repeat(300_000) + "'"),
        excess("100000 terms", "[" + "1,".repeat(100_000) + "1]"),
        excess("15000 fields", "{" + numbered(15_000, "'%d':1") + "}"),
        excess("1000 levels", "[".repeat(1_000) + "]".repeat(1_000)));
  }

  @ParameterizedTest
  @MethodSource("values")
  void rejectsLargeObjectAndContinues(String cause, String value) {
    for (String form : List.of("A\nB\n", "[A,\nB]"))
      assertThat(
              read(
                  form.replace("B", "{'id':2,'a':1}").replace("A", "{'id':1,'a':" + value + "}"),
                  ROWS))
          .satisfiesExactly(
              row -> assertThat(row).startsWith("line 1: ").contains(cause),
              row -> assertThat(row).startsWith("2 {"));
  }

  static Stream<Arguments> lines() {
    return Stream.of(
        excess("480000 characters", "'siblings':[{'value':'" + "x".repeat(2_000_000) + "'}]"),
        excess("800000 characters", "'siblings':[{'value':['" + "x".repeat(2_000_000) + "']}]"),
        excess("15000 fields", "'datatype':'set','value':[" + numbered(15_000, "'%d'") + "]"),
        excess("15000 fields", "'siblings':[" + "{},".repeat(15_000) + "{}]"),
        excess("1000 levels", "'siblings':[{'value':" + "[".repeat(200_000) + "}]"),
        excess("1000 digits", "'datatype':'counter','value':" + "1".repeat(1_001)));
  }

  @ParameterizedTest
  @MethodSource("lines")
  void rejectsLargeLineOfExportAndContinues(String cause, String fields) {
    String keys = KEY + "{'bucket':'b','key':'x'," + fields + "}\n" + KEY + "{}\n";
    assertThat(read("{'gramme_export':1}\n" + keys + "{'end':true,'keys':4}"))
        .satisfiesExactly(
            row -> assertThat(row).isEqualTo("k 1"),
            row -> assertThat(row).startsWith("line 3: ").contains(cause).doesNotContain("`"),
            row -> assertThat(row).isEqualTo("k 1"),
            row -> assertThat(row).startsWith("line 5: "));
  }

  @Test
  void countsNoPartsInsideTheValuesOfAnExport() {
    String value = "[" + numbered(20_000, "{'n':%d}") + "]";
    assertThat(read(KEY.replace("1", value))).containsExactly("k " + value);
  }

  @Test
  void readsAllColumnsOfAWideTable() {
    String file =
        "id," + numbered(10_000, "measurement_of_sensor_%05d") + "\n7" + ",1".repeat(10_000);
    assertThat(read(file, "--bucket b", "--key id"))
        .singleElement()
        .asString()
        .endsWith("'measurement_of_sensor_09999':'1'}");
  }

  static Stream<Arguments> headers() {
    return Stream.of(
        excess("4194304 characters", "x".repeat(1 << 22)),
        excess("4194304 characters", "'a\nb'," + "x".repeat(1 << 22)),
        excess("100000 columns", numbered(100_000, "%d")));
  }

  @ParameterizedTest
  @MethodSource("headers")
  void stopsAtLargeHeader(String cause, String names) {
    assertThatThrownBy(() -> read("id," + names + "\n1,2\n", "--bucket b", "--key id"))
        .hasMessageContainingAll("line 1:", cause);
  }
}
