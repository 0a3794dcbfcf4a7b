package io.gramme.cli.copy.input;

import java.util.BitSet;
import java.util.List;

/**
 * The cells of one row.
 *
 * @param texts none at the end of the file. An empty line has one empty cell
 * @param missing the columns whose text stands for a missing value
 * @param hasEmptyQuotes whether a cell is an empty text in quotes
 * @param lines the number of lines that the row takes in the file
 */
record CsvCells(List<String> texts, BitSet missing, boolean hasEmptyQuotes, long lines) {

  /** The text of a column; empty if the row ends before it. */
  String text(int column) {
    return column < texts.size() ? texts.get(column) : "";
  }

  /** The number of cells up to the last one that is not blank. */
  int usedWidth() {
    int used = texts.size();
    while (used > 0 && texts.get(used - 1).isBlank()) used--;
    return used;
  }
}
