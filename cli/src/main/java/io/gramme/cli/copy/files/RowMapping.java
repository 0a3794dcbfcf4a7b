package io.gramme.cli.copy.files;

import io.gramme.api.metadata.ContentType;
import io.gramme.api.metadata.IndexEntry;
import io.gramme.api.metadata.Metadata;
import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.input.JsonObjects;
import io.gramme.cli.copy.input.Row;
import io.gramme.cli.copy.records.Content;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The rule that turns a row into a key with a JSON value and index entries.
 *
 * @param keyColumns the columns whose cells form the key; none to take the number of the row
 * @param declared the columns whose terms the replicas derive
 * @param canNameMissing whether {@code --null} can still name the text of a missing value
 */
record RowMapping(
    Bucket bucket,
    List<String> keyColumns,
    List<IndexColumn> indexes,
    List<IndexColumn> declared,
    ColumnTypes types,
    boolean canNameMissing) {

  private static final String KEY_SEPARATOR = ":";
  private static final ContentType JSON =
      new ContentType(Blob.utf8("application/json"), Blob.EMPTY);

  /** All columns that the rule reads. */
  List<String> columns() {
    return Stream.concat(
            Stream.concat(keyColumns.stream(), types.columns()),
            Stream.concat(indexes.stream(), declared.stream()).map(IndexColumn::column))
        .distinct()
        .toList();
  }

  /**
   * @param number counts from 1, with the invalid rows, so that their repair moves no key
   */
  Item item(Row row, long number) {
    String origin = "line " + row.line();
    if (row instanceof Row.Invalid invalid) return new Item.Rejected(origin, invalid.cause());
    Row.Valid valid = (Row.Valid) row;
    try {
      Metadata metadata = new Metadata(JSON, Blob.EMPTY, List.of(), List.of(), entries(valid));
      return Item.Entry.of(origin, key(valid, number), Content.of(metadata.toValue(valid.json())));
    } catch (IllegalArgumentException invalid) {
      return new Item.Rejected(origin, invalid.getMessage());
    }
  }

  private Key key(Row.Valid row, long number) {
    if (keyColumns.isEmpty()) return new Key(bucket, Blob.utf8(Long.toString(number)));
    StringJoiner name = new StringJoiner(KEY_SEPARATOR);
    for (String column : keyColumns) {
      List<String> texts = row.textsOf(column);
      if (texts.size() != 1)
        throw new IllegalArgumentException(
            "the key '%s' %s"
                .formatted(new Excerpt(column), texts.isEmpty() ? "is empty" : "is an array"));
      name.add(texts.get(0));
    }
    return new Key(bucket, JsonObjects.bytesOf(name.toString()));
  }

  private List<IndexEntry> entries(Row.Valid row) {
    List<IndexEntry> entries = new ArrayList<>();
    for (IndexColumn index : indexes)
      for (String term : row.textsOf(index.column())) {
        IndexEntry entry =
            new IndexEntry(Blob.utf8(index.name()), JsonObjects.bytesOf(index.termOf(term)));
        if (entry.problem().isPresent())
          throw new IllegalArgumentException(
              ("'%s' in '%s' is no integer, which the index %s needs.%s An index of the kind"
                      + " bin accepts any text")
                  .formatted(
                      new Excerpt(term),
                      new Excerpt(index.column()),
                      index.name(),
                      missingAdvice(term)));
        entries.add(entry);
      }
    return entries;
  }

  private String missingAdvice(String term) {
    if (!canNameMissing || term.chars().anyMatch(Character::isDigit)) return "";
    return " If it is a missing value without quotes, add --null '%s'."
        .formatted(new Excerpt(term));
  }
}
