package io.gramme.cli.copy.input;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class CsvPlaceProperties {

  private static final String CHARACTERS = "an \t,,\"\"\\\n\n";

  @Property(tries = 2_000)
  void endsRowsWhereTheParserDoes(@ForAll long seed) throws IOException {
    Random random = new Random(seed);
    CsvDialect dialect =
        new CsvDialect(
            random.nextBoolean() ? ',' : '\t',
            random.nextBoolean(),
            random.nextBoolean(),
            random.nextBoolean(),
            Optional.empty());
    StringBuilder text = new StringBuilder();
    random.ints(12, 0, CHARACTERS.length()).forEach(at -> text.append(CHARACTERS.charAt(at)));
    text.append("a\n");
    List<List<String>> parsed = new ArrayList<>();
    try (JsonParser parser = dialect.parser(new StringReader(text.toString()))) {
      for (CsvCells row = dialect.nextRow(parser);
          !row.texts().isEmpty();
          row = dialect.nextRow(parser)) parsed.add(row.texts());
    } catch (JsonProcessingException invalidQuotes) {
      return;
    }
    List<List<String>> followed = new ArrayList<>();
    CsvPlace place = new CsvPlace(dialect);
    for (int start = 0, at = 0; at < text.length(); at++) {
      if (!place.endsAt(text.charAt(at))) continue;
      followed.add(dialect.rowAt(text.substring(start, at + 1), 0));
      start = at + 1;
      place = new CsvPlace(dialect);
    }
    assertThat(followed).as("%s in %s", text, dialect).isEqualTo(parsed);
  }
}
