package io.gramme.cli.copy.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ObjectArrays;
import io.gramme.cli.copy.input.InvalidFileException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvDialectsTest {

  /** The texts of these tests have single quotes for double ones. */
  private static ReadFile read(String text, String... options) {
    return ReadFile.of(
        text.replace('\'', '"'),
        ObjectArrays.concat(new String[] {"--bucket b", "--key id"}, options, String.class));
  }

  /** Requires a stop before the first row that names the option, and returns the rows with it. */
  private static List<String> advised(String text, int line, String option) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(InvalidFileException.class)
        .hasMessageContainingAll("line " + line + ":", option);
    return read(text, option.replace("'", "")).shown();
  }

  @ParameterizedTest
  @ValueSource(chars = {'\t', ',', ';'})
  void stopsWhenAQuotedCellHasWholeRows(char separator) {
    String file = "id,a,b\n1,'x,7\n2,y,8\n3,9',9\n4,z,0\n".replace(',', separator);
    assertThat(advised(file, 2, "--quotes off"))
        .hasSize(4)
        .startsWith("1 {'id':'1','a':'\\'x','b':'7'}");
    assertThat(advised(file, 2, "--quotes on")).hasSize(2);
  }

  @Test
  void onlyWarnsWhenOtherRowsShowTheUsualDialect() {
    ReadFile file = read("id,a,b\n1,x,'a\nb'\n2,x,'a\n''b'' c'\n3,x,'a\nb, c, d'\n4,x,a\\\\b\n");
    assertThat(file.shown()).hasSize(4);
    assertThat(file.notes()).contains("Warning: line 6", "Warning: line 8");
  }

  @Test
  void readsExponentAsIntegerOnlyWithAllDigits() {
    assertThat(read("id,n\n1,1.9840E+03\n2,1.98E+03\n3,1.9845e3\n", "--index n:int").shown())
        .satisfiesExactly(
            row -> assertThat(row).endsWith("n_int=1984"),
            row -> assertThat(row).contains("no integer"),
            row -> assertThat(row).contains("no integer"));
  }

  @Test
  void readsQuotesAsText() {
    assertThat(advised("id\ta\n1\t'Al' Y\n", 2, "--quotes off"))
        .containsExactly("1 {'id':'1','a':'\\'Al\\' Y'}");
    assertThat(advised("id\ta\n1\t'Al'\n2\t7' disc\n", 2, "--quotes off"))
        .startsWith("1 {'id':'1','a':'\\'Al\\''}");
  }

  @Test
  void stopsAtSpaceBeforeQuote() {
    assertThat(advised("id,a\n1, 'Oslo'\n", 2, "--spaces trim"))
        .containsExactly("1 {'id':'1','a':'Oslo'}");
    assertThat(advised("id,a\n1, 'Oslo'\n", 2, "--spaces keep"))
        .containsExactly("1 {'id':'1','a':' \\'Oslo\\''}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'{\\'k\\':1,2}'", "{\\'k\\':1\\,2}"})
  void readsEscapesInsideAndOutsideQuotes(String cell) {
    assertThat(advised("id,a\n1," + cell + "\n", 2, "--escape backslash"))
        .containsExactly("1 {'id':'1','a':'{\\'k\\':1,2}'}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\\\\host\\share",
        "C:\\new\\",
        "{'a':'\\'b'}",
        "' ''x'' y'",
        "'a, b\nc'",
        "7' disc",
        "'\\N'"
      })
  void needsNoOptionForOrdinaryCells(String cell) {
    assertThat(read("id,a\n1," + cell + "\n").shown()).singleElement().asString().startsWith("1 {");
  }

  @ParameterizedTest
  @ValueSource(strings = {"NULL", "NA", "\\N"})
  void storesMissingValueAsNullWithoutTerm(String text) {
    assertThat(
            read(
                    "id\ta\tn\n1\t?\t?\n".replace("?", text),
                    "--index a",
                    "--index n:int",
                    "--null " + text)
                .shown())
        .containsExactly("1 {'id':'1','a':null,'n':null}");
  }

  @Test
  void namesTheOptionForMissingValues() {
    assertThat(read("id,n\n1,NA\n", "--index n:int").shown().get(0)).contains("--null 'NA'");
    assertThat(advised("id,n\n1,\\N\n", 2, "--null '\\N'"))
        .containsExactly("1 {'id':'1','n':null}");
  }

  @Test
  void stopsAtTitleThatNamesTheKey() {
    assertThatThrownBy(() -> read("id,,\n,,\ncode,name,2024\nNO,Norway,5\n"))
        .isInstanceOf(InvalidFileException.class)
        .hasMessageContainingAll("'code', 'name', '2024'", "--header-line 3");
    assertThat(advised("Owner;Ann\nid;7\n\nid;a;b\n1;x;y\n", 2, "--header-line 4")).hasSize(1);
    assertThat(advised("id;7\nOwner;Ann\n\nid;a;b\n1;x;y\n", 4, "--header-line 4")).hasSize(1);
  }

  @Test
  void leavesOutRuleAndCountOfRows() {
    ReadFile file = read("id,a\n--,-\n1,x\n--,-\n\n(2 rows affected)\n");
    assertThat(file.shown()).containsExactly("1 {'id':'1','a':'x'}", "-- {'id':'--','a':'-'}");
    assertThat(file.notes()).contains("Line 2 underlines", "Line 6 counts");
  }

  @Test
  void keepsTheFingerprintOfEarlierVersionsOnlyForTheSameRows() {
    String earlier = "[--bucket[b], --key[id]]";
    assertThat(read("id,a\n1,x\n").fingerprint()).endsWith(earlier);
    assertThat(read("id,a\n--,-\n1,x\n").fingerprint()).doesNotEndWith(earlier);
  }

  @Test
  void numbersRowOfEmptyTextsInQuotesAndReportsOtherEmptyRows() {
    assertThat(
            ReadFile.of("a\nx\n\"\"\n\ny\n", "--bucket b", "--number-rows", "--header-line 1")
                .shown())
        .containsExactly("1 {'a':'x'}", "2 {'a':''}", "3 {'a':'y'}");
    ReadFile read =
        ReadFile.of("a,b\n\"\",\"\"\n,\n\nx,y\n", "--bucket b", "--number-rows", "--header-line 1");
    assertThat(read.shown()).containsExactly("1 {'a':'','b':''}", "2 {'a':'x','b':'y'}");
    assertThat(read.notes().lines())
        .containsExactly("Line 3 has only empty cells, and is not imported.");
  }

  @Test
  void numbersRowsWithTheRejectedOnes() {
    String file = "a;b\nx;y\n\nx\nx;y\n";
    assertThatThrownBy(() -> ReadFile.of(file, "--bucket b")).hasMessageContaining("--number-rows");
    assertThat(ReadFile.of(file, "--bucket b", "--number-rows", "--header-line 1").shown())
        .contains("1 {'a':'x','b':'y'}", "3 {'a':'x','b':'y'}");
    assertThatThrownBy(() -> ReadFile.of("Title\n" + file, "--bucket b", "--number-rows"))
        .hasMessageContaining("--header-line 2");
  }
}
