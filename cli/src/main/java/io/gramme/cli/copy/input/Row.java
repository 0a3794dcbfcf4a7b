package io.gramme.cli.copy.input;

import com.google.common.base.CharMatcher;
import io.gramme.core.model.Blob;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A row of a CSV file, or an object of a JSON file. */
public sealed interface Row {

  /** The line in which the row begins. */
  long line();

  /** The text of a cell without the spaces around it; none if nothing else remains. */
  static List<String> trimmed(String cell) {
    String text = CharMatcher.whitespace().trimFrom(cell);
    return text.isEmpty() ? List.of() : List.of(text);
  }

  /**
   * A row that can be stored.
   *
   * @param texts the texts of each requested column, without spaces around them: none for an empty
   *     cell, and several for an array
   * @param json the whole row as a JSON object
   */
  record Valid(long line, Map<String, List<String>> texts, Blob json) implements Row {

    public List<String> textsOf(String column) {
      return texts.getOrDefault(column, List.of());
    }
  }

  /** A row with a fault that does not affect the next rows. */
  record Invalid(long line, String cause) implements Row {}

  /** One pass over the rows of a file. */
  interface Reader {

    /**
     * Reads the next row; empty at the end of the file.
     *
     * @throws InvalidFileException if the reader cannot continue
     */
    Optional<Row> next();

    /** Sentences about the lines that the reader has left out so far, and about doubtful cells. */
    default List<String> notes() {
      return List.of();
    }
  }
}
