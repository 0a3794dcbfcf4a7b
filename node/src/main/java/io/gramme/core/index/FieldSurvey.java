package io.gramme.core.index;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Counts which values have a term in one declared index, by the rules of the replicas. Not
 * thread-safe.
 */
public final class FieldSurvey {

  /** Such as 12/6/1998, 12.06.1998, Jun 12 1998 and 12 June 1998. */
  private static final Pattern DATE_WITH_YEAR_LAST =
      Pattern.compile(
          "(?i)(\\d\\d?[-./]\\d\\d?[-./]|(\\d\\d?[- ])?(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[- ](\\d\\d?,? )?)\\d{4}( .*)?");

  private final IndexName index;
  private final FieldIndexes declared;
  private final Map<FieldMiss, Long> withoutTerm = new EnumMap<>(FieldMiss.class);
  private final Map<FieldMiss, Long> withSomeTerms = new EnumMap<>(FieldMiss.class);
  private long values;
  private long withTerm;
  private long numbers;
  private long dates;
  private long words;
  private boolean hasFraction;
  private boolean exceedsLimits;

  /**
   * @param field a valid JSON Pointer
   */
  public FieldSurvey(IndexName index, String field) {
    this.index = index;
    this.declared = FieldIndexes.of(Map.of(index.bytes().text(), field));
  }

  /** Counts one value of a key. */
  public void add(Key key, Blob value) {
    List<IndexTerm> terms = new ArrayList<>();
    FieldTerms reader = new FieldTerms(key, declared);
    reader.forEach(value, terms::add);
    values++;
    exceedsLimits |= !reader.excess().isEmpty();
    if (terms.isEmpty()) {
      withoutTerm.merge(reader.miss().orElse(FieldMiss.NO_FIELD), 1L, Long::sum);
      return;
    }
    withTerm++;
    reader.miss().ifPresent(why -> withSomeTerms.merge(why, 1L, Long::sum));
    if (!index.hasNumbers()) classify(terms.get(0).term().bytes().text());
  }

  private void classify(String term) {
    if (SortableDecimal.valueOf(term).isPresent()) {
      numbers++;
      hasFraction |= term.contains(".");
    } else if (DATE_WITH_YEAR_LAST.matcher(term).matches()) {
      dates++;
    } else if (!term.isBlank()) {
      words++;
    }
  }

  public IndexName index() {
    return index;
  }

  public long values() {
    return values;
  }

  /** The number of values with at least one term. */
  public long withTerm() {
    return withTerm;
  }

  /** The number of values without any term, by reason. */
  public Map<FieldMiss, Long> withoutTerm() {
    return Collections.unmodifiableMap(withoutTerm);
  }

  /** The number of values that have terms for only some of their elements, by reason. */
  public Map<FieldMiss, Long> withSomeTerms() {
    return Collections.unmodifiableMap(withSomeTerms);
  }

  /** Whether a value exceeds the limits of the index. */
  public boolean exceedsLimits() {
    return exceedsLimits;
  }

  /** Whether the field has decimal numbers, which this kind of index omits or sorts as texts. */
  public boolean missesDecimals() {
    return hasFraction && numbers >= words
        || withoutTerm.containsKey(FieldMiss.DECIMAL)
        || withSomeTerms.containsKey(FieldMiss.DECIMAL);
  }

  /** Whether most terms are dates whose texts do not sort by time. */
  public boolean hasUnsortedDates() {
    return dates > numbers + words;
  }
}
