package io.gramme.cli.copy.files;

import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.input.Findings;
import io.gramme.cli.copy.input.Row;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** One pass over rows as items. It counts the rows that an index cannot find. */
final class RowItems implements FileSource.Items {

  /** pandas writes the id 7 as 7.0 in a column with empty cells. */
  private static final Predicate<String> WHOLE_WITH_FRACTION =
      Pattern.compile("[0-9]+\\.0").asMatchPredicate();

  private final Row.Reader rows;
  private final RowMapping mapping;
  private final long[] withoutTerm;
  private final Findings findings;
  private final DeclaredColumns declared;
  private long number;
  private Optional<String> keyWithFraction = Optional.empty();

  RowItems(Row.Reader rows, RowMapping mapping, Findings findings, DeclaredColumns declared) {
    this.declared = declared;
    this.findings = findings;
    this.rows = rows;
    this.mapping = mapping;
    this.withoutTerm = new long[mapping.indexes().size()];
  }

  @Override
  public Optional<Item> next() {
    return rows.next().map(mapping.types()::applyTo).map(this::item);
  }

  @Override
  public List<String> form() {
    return findings.form();
  }

  @Override
  public String reading() {
    return findings.differsFromEarlierVersions() ? " 2" : "";
  }

  private Item item(Row row) {
    Item item = mapping.item(row, ++number);
    if (item instanceof Item.Entry entry && row instanceof Row.Valid valid) {
      declared.add(entry.key(), valid);
      if (keyWithFraction.isEmpty())
        keyWithFraction = Optional.of(entry.key().name().text()).filter(WHOLE_WITH_FRACTION);
      for (int i = 0; i < withoutTerm.length; i++)
        if (valid.textsOf(mapping.indexes().get(i).column()).isEmpty()) withoutTerm[i]++;
    }
    return item;
  }

  @Override
  public List<String> notes() {
    List<String> notes = new ArrayList<>(rows.notes());
    notes.addAll(declared.notes());
    keyWithFraction.ifPresent(key ->
        notes.add(
            "Warning: keys such as %s keep their decimal point. --number COLUMN removes it."
                .formatted(new Excerpt(key))));
    for (int i = 0; i < withoutTerm.length; i++) {
      if (withoutTerm[i] == 0) continue;
      IndexColumn index = mapping.indexes().get(i);
      notes.add(
          "%d %s no value for '%s', and so no entry in the index %s."
              .formatted(
                  withoutTerm[i],
                  withoutTerm[i] == 1 ? "row has" : "rows have",
                  new Excerpt(index.column()),
                  index.name()));
    }
    return notes;
  }

  @Override
  public Map<Bucket, Map<String, String>> declaredIndexes() {
    return declared.declarations();
  }
}
