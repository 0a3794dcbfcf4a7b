package io.gramme.cli.copy.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.input.InvalidFileException;
import io.gramme.cli.copy.lines.ExportLines;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonImportTest {

  private static final String FIRST = "{'gramme_export':1}\n";
  private static final String KEY =
      "{'bucket':'b','key':'k','siblings':[{'value':{ 'a': 1.10 }}]}\n";

  private static List<String> read(String text, String... options) {
    return ReadFile.of(text.replace('\'', '"'), options).shown();
  }

  private static List<String> objects(String text) {
    return read(text, "--bucket b", "--key id", "--index tag");
  }

  @ParameterizedTest
  @ValueSource(strings = {"A\nB\n", "\uFEFFA\r\n\r\nB", "A\rB\r", "[A,B]", "[\n  A,\n  B\n]\n"})
  void keepsTheTextOfEachObject(String form) {
    String first = "{'id':12345678901234567890, 'tag':['x','y'],'n':1.10}";
    String second = "{'in':{'id':1},\n'tag':null,'id':'\\u00e4'}";
    assertThat(objects(form.replace("A", first).replace("B", second)))
        .containsExactly("12345678901234567890 " + first + " tag_bin=x tag_bin=y", "ä " + second);
  }

  @Test
  void keepsObjectsThatCrossBuffers() {
    List<String> objects =
        IntStream.range(0, 600)
            .mapToObj(i -> "{'id':%d,'tag':null,'a':'%s'}".formatted(i, "ü😀".repeat(i)))
            .toList();
    assertThat(objects(objects.stream().collect(Collectors.joining(",", "[", "]"))))
        .map(row -> row.substring(row.indexOf('{')))
        .isEqualTo(objects);
  }

  @Test
  void rejectsObjectsWithoutUsableKeyAndContinues() {
    assertThat(objects("{'tag':1}\n{'id':{}}\n{'id':[1,2]}\n{'id':'\\ud800'}\n{'id':5}"))
        .satisfiesExactly(
            row -> assertThat(row).isEqualTo("line 1: the key 'id' is empty"),
            row -> assertThat(row).startsWith("line 2: the field 'id' contains an object"),
            row -> assertThat(row).isEqualTo("line 3: the key 'id' is an array"),
            row -> assertThat(row).startsWith("line 4: ").endsWith("is not valid Unicode"),
            row -> assertThat(row).isEqualTo("5 {'id':5}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "{'id':1,'tag':1}~{'id':2~  {'id':3} | line 3: invalid JSON, in the object that begins in line 2",
        "[{'id':1,'tag':1},~{'id':2,'a':'x | line 2: the file ends inside",
        "[{'id':1,'tag':1}~ | the file ends inside",
        "[{'id':1,'tag':1},~7] | line 2: a record must be a JSON object",
        "{'id':1,'tag':1,'a':[{'b':1 | line 1: the file ends inside",
        "{'ID':1} | has no field 'id' in its object. The first one has 'ID'",
        "{'id':1}~{'id':2} | has no field 'tag' in 2 objects"
      })
  void stopsWithLineAndCause(String file, String error) {
    assertThatThrownBy(() -> objects(file.replace('~', '\n'))).hasMessageContaining(error);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'id':2,'a':'cut",
        "{'id':2,'a':",
        "{'id':2,'a':[",
        "{'id':2,'a':NaN}",
        "{'id':2},'a':1}",
        "null",
        "[1]",
        "done"
      })
  void rejectsOneBadLineAndContinues(String bad) {
    String good = "{'id':1,'tag':null,'a':'" + "x".repeat(40_000) + "'}";
    assertThat(objects(String.join("\r\n", good, bad, good, "", bad, good, bad)))
        .map(row -> row.equals("1 " + good) ? "good" : row.split(":")[0])
        .containsExactly("good", "line 2", "good", "line 5", "good", "line 7");
  }

  @Test
  void rejectsBadFirstLine() {
    assertThat(objects("{'id':1\n{'id':2,'tag':1}")).hasSize(2).last().asString().startsWith("2 ");
  }

  @Test
  void readsJoinedFilesWithByteOrderMarks() {
    assertThat(objects("\uFEFF{'id':1,'tag':1}\n\uFEFF[{'id':2}]\uFEFF{}"))
        .containsExactly(
            "1 {'id':1,'tag':1} tag_bin=1", "2 {'id':2}", "line 2: the key 'id' is empty");
  }

  @Test
  void followsPathsAndPrefersFieldWithTheWholeName() {
    String file =
        "{'_id':{'$oid':'a'},'to':{'city':'Oslo'}}\n{'_id':{'$oid':'b'},'to':{'city':'x'},'to.city':'Rome'}\n"
            + "{'_id.$oid':'c','_id':{'$oid':'x'},'to':[{'city':1},{'city':2}]}";
    assertThat(read(file, "--bucket b", "--key _id.$oid", "--index to.city"))
        .map(row -> row.replaceFirst(" \\{.*}", ""))
        .containsExactly(
            "a to.city_bin=Oslo", "b to.city_bin=Rome", "c to.city_bin=1 to.city_bin=2");
    assertThatThrownBy(() -> read(file, "--bucket b", "--key _id"))
        .hasMessageContainingAll("line 1", "'_id.$oid'", "--unwrap mongodb");
  }

  @Test
  void reportsMisspelledIndexBeforeTheFirstRowAndAcceptsRareOne() {
    assertThatThrownBy(() -> objects("{'id':1,'tags':1}"))
        .isInstanceOf(InvalidFileException.class)
        .hasMessageContaining("no field 'tag'");
    assertThat(objects("{'id':1}\n".repeat(2_000) + "{'id':2,'tag':1}")).hasSize(2_001);
  }

  @Test
  void selectsArrayInsideEachDocument() {
    String file =
        "{'page':{'data':[{'id':1,'a':1,'a':2},{'id':2}]},'other':[{'id':9}]}\n{'page':{'data':[{'id':3}]}}";
    assertThatThrownBy(() -> objects(file)).hasMessageContaining("--rows page.data");
    assertThatThrownBy(() -> read(file, "--bucket b", "--key id", "--rows data"))
        .hasMessageContaining("'page.data', 'other'");
    assertThat(read(file, "--bucket b", "--key id", "--rows page.data"))
        .containsExactly(
            "line 1: an object has the field 'a' more than once", "2 {'id':2}", "3 {'id':3}");
  }

  @Test
  void unwrapsDynamoDbWithAllDigits() {
    String row =
        "{'id':{'S':'a'},'n':{'NS':['12345678901234567890.10','+.5']},"
            + "'m':{'M':{'S':{'L':[{'NULL':true},{'BOOL':false},{'S':'\\ud800'}]}}}}";
    String plain =
        "a {'id':'a','n':[12345678901234567890.10,0.5],'m':{'S':[null,false,'\\ud800']}}";
    String file = "{'Item':" + row + "}\n" + row + "\n{'id':{'N':'x'}}";
    assertThatThrownBy(() -> objects(file)).hasMessageContaining("--unwrap dynamodb");
    assertThat(read(file, "--bucket b", "--key id", "--unwrap dynamodb"))
        .containsExactly(
            plain, plain, "line 3: the field 'id.N' does not have the form that --unwrap names");
  }

  @Test
  void unwrapsMongoDbWithAllDigits() {
    String file =
        "{'id':{'$oid':'a'},'n':[{'$numberLong':'9007199254740993'},1.10,"
            + "{'$numberDouble':'NaN'},{}],'at':{'$date':{'$numberLong':'1'}},'o':{'$minKey':1}}";
    assertThat(read(file, "--bucket b", "--key id", "--unwrap mongodb"))
        .containsExactly(
            "a {'id':'a','n':[9007199254740993,1.10,'NaN',{}],"
                + "'at':'1970-01-01T00:00:00.001Z','o':{'$minKey':1}}");
  }

  @Test
  void namesTheBucketsOfAnExportThatLacksTheSelectedOne() {
    assertThatThrownBy(() -> read(KEY, "--bucket c"))
        .hasMessageContainingAll("It has 'b'", "--into 'c'");
    assertThatThrownBy(() -> read(KEY, "--type t")).hasMessageContaining("It has 'default'");
    assertThatThrownBy(() -> read(KEY + KEY.replace("'b'", "'c'"), "--into d"))
        .hasMessageContainingAll("'b', 'c'", "--bucket");
  }

  @Test
  void readsExportsThatFollowEachOtherAndLinesWithoutFrame() {
    String export = FIRST + KEY + "{'end':true,'keys':1}\n";
    assertThat(read(export + export)).containsExactly("k { 'a': 1.10 }", "k { 'a': 1.10 }");
    assertThat(read(KEY)).containsExactly("k { 'a': 1.10 }");
  }

  @Test
  void stopsAtExportThatLacksLines() {
    assertThatThrownBy(() -> read(FIRST + KEY)).hasMessageContaining("is cut");
    assertThatThrownBy(() -> read(FIRST + KEY + FIRST)).hasMessageContainingAll("line 3", "is cut");
    assertThatThrownBy(() -> read(FIRST + KEY + "{'end':true,'keys':2}"))
        .hasMessageContaining("line 3: the last line counts 2 keys, and the export has 1");
    assertThatThrownBy(() -> read("{'gramme_export':2}")).hasMessageContaining("later version");
  }

  @Test
  void selectsBucketsOfExport() {
    assertThat(read(KEY + KEY.replace("'b'", "'c'").replace("'k'", "'l'"), "--bucket c"))
        .containsExactly("l { 'a': 1.10 }");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'siblings':[{'value':1,'index':{}}] | cannot have the field 'index'",
        "'siblings':[{'value':1,'indexes':{'a':['x']}}] | must end in _bin or _int",
        "'siblings':[{'value':1,'indexes':{'a_int':['x']}}] | must be an integer",
        "'siblings':[{'value':1,'links':[{'url':'x','tag':'t'}]}] | must be a link",
        "'siblings':[{'value':1,'expires_at':'2030-01-01'}] | expires_at must be a time",
        "'siblings':[{'value':'*','value_encoding':'base64'}] | value must be Base64",
        "'key':'y','siblings':[{'value':1}] | the field 'key' more than once",
        "'datatype':'map','value':{'a_flag':true,'a_flag':false} | 'a_flag' more than once",
        "'siblings':[{}] | value is missing",
        "'siblings':[{'deleted':true}] | at least one value",
        "'datatype':'counter','value':1.5 | value must be an integer",
        "'datatype':'map','value':{'a':1} | a must be a name that ends in",
        "'datatype':'list','value':[] | datatype must be counter"
      })
  void rejectsOneInvalidLineOfExport(String fields, String reason) {
    assertThat(read(KEY + "{'bucket':'b','key':'x'," + fields + "}\n" + KEY))
        .hasSize(3)
        .element(1)
        .asString()
        .startsWith("line 2: ")
        .contains(reason);
  }

  @Test
  void rejectsObjectsWithRepeatedNameAndContinues() {
    String last = "{'id':7,'a':{'id':1},'b':{'id':1},'tag':null}";
    assertThat(objects("{'id':4,'id':5}\n{'id':6,'a':[{'n':1,'n':2}]}\n" + last))
        .containsExactly(
            "line 1: an object has the field 'id' more than once",
            "line 2: an object has the field 'n' more than once",
            "7 " + last);
  }

  @Test
  void takesOsForAChoiceUnlessItWasTheDefaultOfTheExport() {
    String lines =
        "{'type':'t','props':{'gramme_durability':'os'}}\n"
            + "{'type':'u','bucket':'b','props':{'gramme_durability':'os'}}\n";
    String last = "{'end':true,'keys':0}\n";
    String file = FIRST + lines + last + lines + ExportLines.first() + lines + last;

    assertThat(ReadFile.of(file.replace('\'', '"')).items())
        .map(item -> ((Item.Properties) item).values().containsKey("gramme_durability"))
        .containsExactly(false, true, true, true, true, true);
  }

  @Test
  void countsRowsWithoutTerm() {
    String file = "{'id':1,'tag':1}\n{'id':2,'Tag':1}\n{'id':3}\n{'id':4,'tag':[]}\n{}";
    assertThat(
            ReadFile.of(file.replace('\'', '"'), "--bucket b", "--key id", "--index tag").notes())
        .contains("3 rows have no value for 'tag'");
  }
}
