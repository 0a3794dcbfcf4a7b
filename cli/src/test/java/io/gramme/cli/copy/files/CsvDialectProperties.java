package io.gramme.cli.copy.files;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.copy.input.JsonObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class CsvDialectProperties {

  private static final List<String> PARTS =
      List.of(
          "a", "n", "N", "ü😀", " ", "\"", "\\", ",", ";", "|", "\t", "\n", "\r\n", "\r", "#",
          "NULL", "\\N");

  private Random random;
  private String separator;
  private String missing;
  private boolean hasQuotes;
  private boolean hasEscapes;
  private boolean isPadded;

  @Property(tries = 1_000)
  void returnsEachTableWithTheOptionsOfItsDialect(@ForAll long seed) {
    random = new Random(seed);
    separator = any(List.of(",", ";", "\t", "|"));
    missing = any(List.of("NULL", "\\N", ""));
    hasQuotes = random.nextBoolean();
    hasEscapes = random.nextBoolean();
    isPadded = random.nextBoolean();
    String lineEnd = any(List.of("\n", "\r\n", "\r"));
    List<String> columns = List.of("a", "b", "c").subList(0, 1 + random.nextInt(3));
    StringBuilder file = new StringBuilder("id" + separator + String.join(separator, columns));
    List<String> expected = new ArrayList<>();
    for (int key = random.nextInt(random.nextInt(20) == 0 ? 400 : 6); key >= 0; key--) {
      ObjectNode row = JsonObjects.MAPPER.createObjectNode().put("id", "" + key);
      file.append(lineEnd).append(key);
      for (String column : columns) {
        String cell = cell();
        Optional<String> written = written(cell);
        written.ifPresentOrElse(any -> row.put(column, cell), () -> row.putNull(column));
        file.append(separator).append(padding()).append(written.orElse(missing)).append(padding());
      }
      expected.add(key + " " + row.toString().replace('"', '\''));
    }
    if (random.nextBoolean()) file.append(lineEnd);

    ReadFile read =
        ReadFile.of(
            file.toString(),
            "--bucket b",
            "--key id",
            "--null " + missing,
            hasQuotes ? "--quotes on" : "--quotes off",
            hasEscapes ? "--escape backslash" : "--escape none",
            isPadded ? "--spaces trim" : "--spaces keep");

    assertThat(read.shown()).as("%s", file).isEqualTo(expected);
  }

  private String cell() {
    return Stream.generate(() -> any(PARTS)).limit(random.nextInt(5)).collect(Collectors.joining());
  }

  /** Empty if the dialect cannot express the cell. */
  private Optional<String> written(String cell) {
    String bare = hasEscapes ? escaped(cell) : cell;
    boolean needsQuotes =
        bare.equals(missing)
            || isPadded && !cell.equals(cell.strip())
            || hasQuotes && bare.startsWith("\"")
            || !hasEscapes && Stream.of(separator, "\n", "\r").anyMatch(cell::contains);
    if (hasQuotes && (needsQuotes || random.nextBoolean()))
      return random.nextInt(8) == 0
          ? Optional.empty()
          : Optional.of('"' + (hasEscapes ? bare : cell.replace("\"", "\"\"")) + '"');
    return needsQuotes ? Optional.empty() : Optional.of(bare);
  }

  private String escaped(String cell) {
    return cell.replace("\\", "\\\\")
        .replace("\"", "\\\"")
        .replace(separator, "\\" + separator)
        .replace("\n", any(List.of("\\n", "\\\n")))
        .replace("\r", "\\r");
  }

  private String padding() {
    return " ".repeat(isPadded ? random.nextInt(3) : 0);
  }

  private String any(List<String> texts) {
    return texts.get(random.nextInt(texts.size()));
  }
}
