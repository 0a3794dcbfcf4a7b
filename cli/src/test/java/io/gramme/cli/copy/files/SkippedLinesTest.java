package io.gramme.cli.copy.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ObjectArrays;
import io.gramme.cli.copy.input.InvalidFileException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An import skips no line that can be a row. */
class SkippedLinesTest {

  private static List<String> rows(String text, String... options) {
    return ReadFile.of(text, ObjectArrays.concat("--bucket b", options)).shown();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1,Ann", "Number,Person", "id,Ann"})
  void stopsUnlessFirstLineRepeatsTheNamedColumns(String first) {
    String file = first + "\n2,Bob\n";
    assertThatThrownBy(() -> rows(file, "--key id", "--columns id,name"))
        .isInstanceOf(InvalidFileException.class)
        .hasMessageContainingAll("line 1:", "--header-line 0", "--header-line 1");
    assertThat(rows(file, "--key id", "--columns id,name", "--header-line 0")).hasSize(2);
    assertThat(rows(file, "--key id", "--columns id,name", "--header-line 1"))
        .containsExactly("2 {'id':'2','name':'Bob'}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1,Ann\n2,Bob\n", "Ann,Oslo\nBob,Rome\n", "id,name\n1,Ann\n"})
  void stopsIfNoOptionNamesAColumnOfFirstLine(String file) {
    assertThatThrownBy(() -> rows(file, "--number-rows"))
        .hasMessageContainingAll("line 1:", "--header-line 0", "--header-line 1");
    assertThat(rows(file, "--number-rows", "--header-line 0")).hasSize(2);
    assertThat(rows(file, "--number-rows", "--header-line 1")).hasSize(1);
  }

  @Test
  void namesNoOptionThatTakesFirstRowBelowTitleForHeader() {
    assertThatThrownBy(
            () -> rows("Report\n1,Ann\n", "--key id", "--columns id,name", "--header-line 0"))
        .hasMessageContaining("Remove any lines above")
        .hasMessageNotContaining("--header-line");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1,Anna\0\n2,Bob\n", "1,Ann\0\n2,Bob\n"})
  void takesNoZeroByteInTextForUtf16(String file) {
    assertThat(rows(file, "--key id", "--columns id,name", "--header-line 0"))
        .hasSize(2)
        .endsWith("2 {'id':'2','name':'Bob'}");
  }

  @Test
  void skipsHeaderThatRepeatsTheNamedColumns() {
    assertThat(rows("ID,Full Name\n2,Bob\n", "--key id", "--columns id,full_name"))
        .containsExactly("2 {'id':'2','full_name':'Bob'}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1,Ann\n2,Bob\nid,name\n",
        "1,\n2,\nid,name\n",
        "1,Ann\n\nid,name\n",
        "a\nb\nid\n"
      })
  void stopsAtPossibleRowAboveTheHeader(String file) {
    assertThatThrownBy(() -> rows(file, "--key id"))
        .isInstanceOf(InvalidFileException.class)
        .hasMessageContainingAll("line 1:", "--header-line 3", "--header-line 0");
    assertThat(rows(file, "--key id", "--header-line 3")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"People\n", "# made in 2024\n", "People,,\n,,\n", "Owner,Ann\n"})
  void skipsTitleThatIsNoRow(String title) {
    assertThat(rows(title + "id,a,b\n1,x,y\n", "--key id")).hasSize(1);
  }

  @Test
  void keepsFirstRowWithoutLettersInTableWithoutHeader() {
    assertThat(rows("\"\",\"\"\n;,|\nx,y\n", "--number-rows", "--header-line 0"))
        .hasSize(3)
        .endsWith("3 {'column1':'x','column2':'y'}");
  }

  @Test
  void keepsDashesThatUnderlineNoName() {
    assertThat(rows("height,weight\n--,--\n1,2\n", "--number-rows", "--header-line 1")).hasSize(2);
    assertThat(rows("operator\n==\n", "--key operator")).hasSize(1);
    assertThat(rows("height,weight\n------,--------\n1,2\n", "--number-rows", "--header-line 1"))
        .hasSize(1);
    assertThat(rows("|height|weight|\n|---|---|\n|1|2|\n", "--key height")).hasSize(1);
  }

  @Test
  void keepsRowThatLooksLikeAWrongCount() {
    assertThat(rows("note\nx\n(7 rows)\n(2 rows)\n", "--number-rows", "--header-line 1"))
        .containsExactly("1 {'note':'x'}", "2 {'note':'(7 rows)'}");
  }

  @Test
  void stopsAtOnlyCellThatEqualsTheHeader() {
    String file = "word\nwood\nword\n";
    assertThatThrownBy(() -> rows(file, "--number-rows", "--header-line 1"))
        .hasMessageContainingAll("line 3:", "--columns and --header-line 1");
    assertThat(rows(file, "--key w", "--columns w", "--header-line 1")).hasSize(2);
  }
}
