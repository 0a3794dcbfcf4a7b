package io.gramme.cli.copy.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import io.gramme.cli.copy.importing.RejectedKeyException;
import io.gramme.cli.copy.input.JsonObjects;
import io.gramme.cli.copy.records.Content;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvFormatTest {

  private static final Key KEY = Key.of("people", "ann");
  private static final CsvMapper CSV = new CsvMapper();

  @ParameterizedTest
  @ValueSource(strings = {"=1+1", "+A1", "-2+3", "@SUM(A1)", " =1", "\t=1", "\r=1", "\uFF1D1"})
  void keepsFormulaAsTextUnlessOptionPermitsIt(String text) throws IOException {
    assertThat(roundTrip(List.of(text), ',', false)).containsExactly("'" + text);
    assertThat(roundTrip(List.of(text), ',', true)).containsExactly(text);
    assertThat(format(',', false, List.of(text)).head()).contains("'" + text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-5", "+47", "-1,5", "-.5e-3", "-3%", "-", "a=b", "'=1", ""})
  void leavesNumbersAndOtherTextsUnchanged(String text) throws IOException {
    assertThat(roundTrip(List.of(text), ',', false)).containsExactly(text);
  }

  @Test
  void writesRandomCellsSoThatParserReturnsThem() throws IOException {
    Random random = new Random(1);
    String letters = "a\u00e4 \t,;:|\"'\\\r\n#=";
    for (int i = 0; i < 3_000; i++) {
      List<String> cells = new ArrayList<>();
      for (int width = 1 + random.nextInt(4); width > 0; width--) {
        StringBuilder cell = new StringBuilder();
        random
            .ints(random.nextInt(5), 0, letters.length())
            .forEach(at -> cell.append(letters.charAt(at)));
        cells.add(cell.toString());
      }
      assertThat(roundTrip(cells, ",;\t:".charAt(i % 4), true)).isEqualTo(cells);
    }
  }

  @Test
  void quotesRowOfEmptyCellsSoThatReadersKeepIt() {
    CsvFormat format = format(',', false, List.of("a", "b"));
    assertThat(format.of(KEY, json("{'a':'','b':null}"))).isEqualTo("\"\",\"\"\n");
    assertThat(format.of(KEY, json("{'a':'','b':'x'}"))).isEqualTo(",x\n");
  }

  @Test
  void keepsTextOfNumbersAndNestedValuesAndDistinguishesNull() {
    var format =
        new CsvFormat(
            new CsvFormat.Options(',', List.of(), "key", "NULL", false, true),
            List.of("a", "b", "c", "d", "e"));
    assertThat(format.head()).isEqualTo("\uFEFFkey,a,b,c,d,e\n");
    assertThat(format.of(KEY, json("{'a':1.10E+400,'b': [1.0, {}] ,'c':null,'d':'NULL'}")))
        .isEqualTo("ann,1.10E+400,\"[1.0, {}]\",NULL,\"NULL\",\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "milk",
        "[1]",
        "{'a':1",
        "{'a':1}{}",
        "{'a':1,'a':2}",
        "{'a':'\\ud800'}",
        "{'b':1}"
      })
  void rejectsValueThatNoRowCanHold(String value) {
    assertThatThrownBy(() -> format(',', false, List.of("a")).of(KEY, json(value)))
        .isInstanceOf(RejectedKeyException.class);
  }

  @Test
  void keepsPlaceOfFieldThatFirstRowsLack() {
    FieldNames fields = new FieldNames();
    for (String value : List.of("{'a':1,'c':1}", "milk", "{'a':1,'b':1,'c':1,'d':1}"))
      fields.add(json(value));
    assertThat(fields.names()).containsExactly("a", "b", "c", "d");
  }

  private static List<String> roundTrip(List<String> cells, char separator, boolean keepsFormulas)
      throws IOException {
    Map<String, String> object = new LinkedHashMap<>();
    for (String cell : cells) object.put("c" + object.size(), cell);
    String row =
        format(separator, keepsFormulas, List.copyOf(object.keySet()))
            .of(KEY, Content.of(Value.text(JsonObjects.MAPPER.writeValueAsString(object))));
    return CSV.readerForListOf(String.class)
        .with(CsvSchema.emptySchema().withColumnSeparator(separator))
        .readValue(row);
  }

  private static CsvFormat format(char separator, boolean keepsFormulas, List<String> columns) {
    return new CsvFormat(
        new CsvFormat.Options(separator, List.of(), "", "", keepsFormulas, false), columns);
  }

  private static Content json(String text) {
    return Content.of(Value.text(text.replace('\'', '"')));
  }
}
