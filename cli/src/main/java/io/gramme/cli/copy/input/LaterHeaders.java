package io.gramme.cli.copy.input;

import java.util.List;

/** Recognizes a header among the rows: that of a joined file, or of another table. */
final class LaterHeaders {

  private final ColumnNames first;
  private final ColumnNames columns;
  private final List<Integer> keyColumns;

  /**
   * @param first the cells of the first header
   * @param columns the names in use, which an option can set
   */
  LaterHeaders(List<String> first, ColumnNames columns, List<Integer> keyColumns) {
    this.first = ColumnNames.of(first);
    this.columns = columns;
    this.keyColumns = columns.namedWidth() == 1 ? List.of(0) : keyColumns;
  }

  /**
   * Whether the row equals the first header, apart from empty cells at its end. A single cell can
   * do so by chance.
   */
  boolean isRepeated(List<String> cells) {
    if (columns.namedWidth() == 1) return false;
    if (!cells.get(0).contains(first.names().get(0))) return false;
    ColumnNames names = ColumnNames.of(cells);
    int width = first.namedWidth();
    return names.namedWidth() == width
        && names.names().subList(0, width).equals(first.names().subList(0, width));
  }

  /**
   * Whether a key is the name of its column. Below an empty row, where a table is likely to begin,
   * the name can also have another letter case or another column.
   */
  boolean namesKey(List<String> cells, boolean isBelowGap) {
    for (int column : keyColumns) {
      String name = columns.nameOf(column);
      String key = column < cells.size() ? ColumnNames.nameIn(cells.get(column)) : "";
      if (key.equals(name)) return true;
      if (isBelowGap
          && (key.equalsIgnoreCase(name) || ColumnNames.of(cells).names().contains(name)))
        return true;
    }
    return false;
  }
}
