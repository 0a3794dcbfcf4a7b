package io.gramme.cli.copy.files;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import com.google.common.collect.ObjectArrays;
import com.google.common.primitives.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CsvImportTest {

  private static final String TABLE = "id,city,born\n1,Köln,1984\n2,Oslo,\n";
  private static final List<String> ROWS =
      List.of(
          "1 {'id':'1','city':'Köln','born':'1984'} born_int=1984",
          "2 {'id':'2','city':'Oslo','born':''}");
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  private static ReadFile read(byte[] bytes, String... options) {
    return ReadFile.of(
        bytes, ObjectArrays.concat(new String[] {"--bucket b", "--key id"}, options, String.class));
  }

  private static List<String> rows(String text, String... options) {
    return read(text.getBytes(UTF_8), options).shown();
  }

  private static byte[] packed(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(bytes)) {
      gzip.write(text.getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }

  private static Named<byte[]> form(String name, String text) {
    return named(name, text.getBytes(UTF_8));
  }

  static Stream<Named<byte[]>> forms() throws IOException {
    return Stream.of(
        form("plain", TABLE),
        form("byte order mark", "\uFEFF" + TABLE),
        form("semicolons", TABLE.replace(',', ';')),
        form("tabs", TABLE.replace(',', '\t')),
        form("bars", TABLE.replace(',', '|')),
        form("separator line", "sep=:\r\n" + TABLE.replace(',', ':')),
        form("Windows", TABLE.replace("\n", "\r\n")),
        form("old Mac", TABLE.replace('\n', '\r')),
        form("no last line end", TABLE.strip()),
        form("empty rows", "\n" + TABLE.replace("\n", "\n\n  \n,,\n")),
        form("title", "\"People\" of 2024, all\n,,\n" + TABLE),
        form("quotes", TABLE.replaceAll("[^,\n]+", "\"$0\"")),
        form("spaces", TABLE.replace(",", ", ").replace("Oslo", "\"Oslo\"")),
        form("last separator in all lines", TABLE.replace("\n", ",\n")),
        form("last separator in the header", TABLE.replace("born", "born,")),
        form("last separator in the rows", TABLE.replace("\n", ",\n").replace("born,", "born")),
        named("UTF-16LE", TABLE.getBytes(UTF_16LE)),
        named("UTF-16BE", TABLE.getBytes(UTF_16BE)),
        named("UTF-16 with a title in Russian", ("Люди\n" + TABLE).getBytes(UTF_16LE)),
        named("Excel's Unicode text", ("\uFEFF" + TABLE.replace(',', '\t')).getBytes(UTF_16LE)),
        named(
            "gzip in two members",
            Bytes.concat(packed(TABLE.substring(0, 25)), packed(TABLE.substring(25)))));
  }

  @ParameterizedTest
  @MethodSource("forms")
  void readsTheSameRowsInEachForm(byte[] file) {
    assertThat(read(file, "--index born:int").shown()).isEqualTo(ROWS);
  }

  @Test
  void keepsQuotedCharactersAndCountsTheirLines() {
    assertThat(rows("Title\r\nid,note\r\n1,\"a,\"\"b\"\"\r\n\nc\"\r\n\r\n,x\r\n 2 , y \r\n"))
        .containsExactly(
            "1 {'id':'1','note':'a,\\'b\\'\\r\\n\\nc'}",
            "line 7: the key 'id' is empty",
            "2 {'id':' 2 ','note':' y '}");
  }

  @Test
  void reportsSkippedTitle() {
    assertThat(read(("People\nof 2024\n\n" + TABLE).getBytes(UTF_8)).notes())
        .contains("Line 4 is the header. The text above it, 2 lines, is not imported.");
  }

  @Test
  void rejectsInvalidByteBeforeTheFirstRowUnlessEncodingIsNamed() {
    byte[] file = ("id,city\r\n" + "1,a\r\n".repeat(100_000) + "2,Köln €\r\n").getBytes(WINDOWS);
    assertThatThrownBy(() -> read(file))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("line 100002", "0xF6", "--encoding windows-1252");
    assertThat(read("id,city\n2,Köln €".getBytes(WINDOWS), "--encoding windows-1252").shown())
        .containsExactly("2 {'id':'2','city':'Köln €'}");
  }

  @Test
  void rejectsCutGzipAndWorkbooks() throws IOException {
    byte[] packed = packed(TABLE);
    assertThatThrownBy(() -> read(Arrays.copyOf(packed, packed.length - 4)))
        .hasMessageContaining("ends too early");
    assertThatThrownBy(() -> rows("PK\3\4")).hasMessageContaining("Save it as CSV");
    assertThatThrownBy(() -> rows("\n")).hasMessageContaining("is empty");
  }

  @Test
  void rejectsRowsOfAnotherWidthUnlessOnlyEmptyCellsMayDiffer() {
    String file = "id,a,b\n1,x,y\n2,x\n3,x,y,\n4,x,y,z\n";
    assertThat(rows(file).subList(1, 4))
        .satisfiesExactly(
            row -> assertThat(row).contains("line 3: the row has 2 cells, and not 3", "--ragged"),
            row -> assertThat(row).contains("line 4: the row has 4 cells, and not 3"),
            row -> assertThat(row).contains("line 5: the row has 4 cells, and the table has 3"));
    assertThat(rows(file, "--ragged").subList(1, 4))
        .satisfiesExactly(
            row -> assertThat(row).isEqualTo("2 {'id':'2','a':'x','b':''}"),
            row -> assertThat(row).isEqualTo("3 {'id':'3','a':'x','b':'y'}"),
            row -> assertThat(row).startsWith("line 5: "));
  }

  @Test
  void rejectsRepeatedColumnNameUnlessColumnsAreNamed() {
    assertThatThrownBy(() -> rows("id,a,a\n1,x,y\n"))
        .hasMessageContainingAll("line 1", "columns 2 and 3", "--columns");
    assertThat(rows("id;a;a\n1;x;y\n", "--columns id,a,b"))
        .containsExactly("1 {'id':'1','a':'x','b':'y'}");
  }

  @Test
  void namesColumnsWithoutHeaderByTheirNumber() {
    assertThat(rows(",id\n0,7\n")).containsExactly("7 {'column1':'0','id':'7'}");
    assertThat(rows("7;x\n", "--header-line 0", "--columns id,a"))
        .containsExactly("7 {'id':'7','a':'x'}");
    assertThat(ReadFile.of("7;x\n", "--bucket b", "--header-line 0", "--key column1").shown())
        .containsExactly("7 {'column1':'7','column2':'x'}");
  }

  @Test
  void rejectsHeaderWithTwoReadingsUnlessSeparatorIsNamed() {
    String file = "id;a,b;c,id\n1;2;3\n";
    assertThatThrownBy(() -> rows(file))
        .hasMessageContainingAll("line 1", "',' or ';'", "--separator");
    assertThat(rows(file, "--separator ;")).containsExactly("1 {'id':'1','a,b':'2','c,id':'3'}");
  }

  @Test
  void readsHeaderFromTheNamedLine() {
    assertThat(rows("id,77\n" + TABLE, "--header-line 2", "--index born:int")).isEqualTo(ROWS);
  }

  @Test
  void listsColumnsWhenOneIsMissing() {
    assertThatThrownBy(() -> rows("Title\n" + TABLE.replace(',', ';'), "--index town"))
        .hasMessageContainingAll("line 2", "'town'", "'id', 'city', 'born'");
  }

  @Test
  void stopsAtTheRowWhoseQuoteDoesNotEnd() {
    assertThatThrownBy(() -> rows("id,a\n1,x\n2,\"y\n3,z\n"))
        .hasMessageContainingAll("line 3", "quote");
  }

  @Test
  void joinsKeyColumnsAndNamesIndexes() {
    assertThat(
            rows(
                "ID,Home City,N\n1,Oslo,7.0\n2,Rome,7.000\n",
                "--key n",
                "--index home city",
                "--index N:age_int"))
        .satisfiesExactly(
            row -> assertThat(row).startsWith("1:7.0 ").endsWith(" home_city_bin=Oslo age_int=7"),
            row -> assertThat(row).startsWith("line 3: '7.000' in 'N' is no integer"));
  }

  @Test
  void changesFingerprintWithContentAndOptions() {
    byte[] file = TABLE.getBytes(UTF_8);
    assertThat(read(file).fingerprint())
        .isEqualTo(read(file).fingerprint())
        .isNotEqualTo(read(file, "--index city").fingerprint())
        .isNotEqualTo(read(TABLE.replace('4', '5').getBytes(UTF_8)).fingerprint());
  }

  @ParameterizedTest
  @ValueSource(strings = {"id,city", "\uFEFFid,city", "\uFEFF\"id\",\"city\"", "id,city,"})
  void leavesOutRepeatedHeaderAndReportsIt(String header) {
    byte[] file = ("id,city\n1,Oslo\n" + header + "\n2,Rome\n").getBytes(UTF_8);
    assertThat(read(file).shown())
        .containsExactly("1 {'id':'1','city':'Oslo'}", "2 {'id':'2','city':'Rome'}");
    assertThat(read(file).notes()).contains("Line 3 repeats the header");
    assertThat(read(file, "--columns town,id", "--header-line 1").shown()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2,Rome\n3,Bern\nid,price",
        "2,Rome\n\nid,price,tax",
        "2,Rome\n\nID,price",
        "2,Rome\n,\nprice,id",
        "\nTable 2\nid,price",
        "\nTable 2,\nprice,id"
      })
  void stopsAtAnotherTable(String lines) {
    assertThatThrownBy(() -> rows("id,city\n1,Oslo\n" + lines + "\n7,12\n"))
        .hasMessageContaining("line 5: another table begins");
  }

  @Test
  void rejectsTitleAboveLaterHeaderAndKeepsOtherRowsWithOneCell() {
    assertThat(rows("id,a\n\n1,\n2,x\n\nTable 2,\nid,a\n\n3,\n"))
        .containsExactly(
            "1 {'id':'1','a':''}",
            "2 {'id':'2','a':'x'}",
            "line 6: the row is a title above another header",
            "3 {'id':'3','a':''}");
  }

  @Test
  void readsKeyThatEqualsItsHeaderWhenColumnHasAnotherName() {
    assertThat(rows("word,n\nword,7\n", "--columns id,n", "--header-line 1"))
        .containsExactly("word {'id':'word','n':'7'}");
  }

  @Test
  void countsRowsWithoutTerm() {
    assertThat(read(TABLE.getBytes(UTF_8), "--index city", "--index born:int").notes())
        .contains("1 row has no value for 'born', and so no entry in the index born_int.")
        .doesNotContain("no value for 'city'");
  }
}
